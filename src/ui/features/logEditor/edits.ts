/** The changes that the grid makes to a figure. Members and indexes count from 1. */
import { type Cell, type Figure, hasUnknownLog } from '../../../figures/index.ts';

/** @param term undefined removes the entry, and the later ones move up. The index after the last one appends. */
export function withTerm(figure: Figure, { member, index }: Cell, term: number | undefined): Figure {
  const spliced = <T>(row: readonly T[], items: readonly T[]) => [...row.slice(0, index - 1), ...items, ...row.slice(index)];
  const isRemoved = term === undefined;
  return {
    ...figure,
    unknown: figure.unknown?.with(member - 1, false),
    logs: figure.logs.map((log, i) => (i === member - 1 ? spliced(log, isRemoved ? [] : [term]) : log)),
    commands: figure.commands?.map((row, i) => (i === member - 1 ? spliced(row, isRemoved ? [] : [row[index - 1] ?? '']) : row)),
  };
}

/** Several rows replace the figure, and a named row replaces the cell's row. Other entries overwrite those from the cell on. */
export function withPasted(figure: Figure, { member, index }: Cell, pasted: Figure): Figure {
  const [terms = [], ...otherRows] = pasted.logs;
  if (otherRows.length > 0) return pasted;
  if (hasUnknownLog(pasted)) return withUnknownLog(figure, member);
  const written = <T>(row: readonly T[], items: readonly T[]) =>
    pasted.names ? items : [...row.slice(0, index - 1), ...items, ...row.slice(index - 1 + items.length)];
  const commandsOf = ({ logs, commands }: Figure) => commands ?? logs.map((log) => log.map(() => ''));
  return {
    ...figure,
    unknown: figure.unknown?.with(member - 1, false),
    logs: figure.logs.map((log, i) => (i === member - 1 ? written(log, terms) : log)),
    commands: commandsOf(figure).map((row, i) => (i === member - 1 ? written(row, commandsOf(pasted)[0] ?? []) : row)),
  };
}

/** Entries with the same index and term are one entry (Log Matching), so all copies get the command. */
export function withCommand(figure: Figure, { member, index }: Cell, command: string): Figure {
  const edited = figure.logs[member - 1]?.[index - 1];
  const commands = figure.logs.map((log, row) =>
    log.map((term, i) => (i === index - 1 && term === edited ? command : (figure.commands?.[row]?.[i] ?? ''))),
  );
  return { ...figure, commands };
}

export function withUnknownLog(figure: Figure, member: number): Figure {
  const { logs, unknown = logs.map(() => false), commands } = figure;
  return {
    ...figure,
    logs: logs.with(member - 1, []),
    unknown: unknown.with(member - 1, true),
    commands: commands?.with(member - 1, []),
  };
}

export function withMemberAdded(figure: Figure): Figure {
  const { logs, unknown, names, commands } = figure;
  let number = logs.length + 1;
  while (names?.includes(`S${number}`)) number += 1;
  return {
    ...figure,
    logs: [...logs, []],
    unknown: unknown && [...unknown, false],
    names: names && [...names, `S${number}`],
    commands: commands && [...commands, []],
  };
}

export function withoutMember(figure: Figure, member: number): Figure {
  const without = <T>(rows: readonly T[]) => rows.filter((_, i) => i !== member - 1);
  const { logs, unknown, names, commands } = figure;
  return {
    ...figure,
    logs: without(logs),
    unknown: unknown && without(unknown),
    names: names && without(names),
    commands: commands && without(commands),
  };
}
