/** The verdict on a single entry, for marking it in the editor and in an exported solution. */
import type { Cell, Figure, FigureVerdict } from './types.ts';

/** Whether the entry breaks a rule or is safe; undefined if neither, or if the cell is empty. */
export function cellVerdictOf(
  { logs }: Figure,
  verdict: FigureVerdict | undefined,
  { member, index }: Cell,
): 'broken' | 'safe' | undefined {
  if (verdict?.possible === false)
    return verdict.rule.cells.some((cell) => cell.member === member && cell.index === index) ? 'broken' : undefined;
  const term = logs[member - 1]?.[index - 1];
  return term !== undefined && verdict?.safety?.prefix[index - 1] === term ? 'safe' : undefined;
}
