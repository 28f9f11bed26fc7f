/** The rows of the list: the changes of the trace, and among them the programs that the page has ended. */
import type { ChangeRow } from '../../../view/index.ts';
import type { EndedProgram } from '../../core/consoles/endedPrograms.ts';

export type ListRow = ChangeRow | (EndedProgram & { readonly type: 'ended'; readonly id: number });

/** A program ends when its branch begins, which is before the user's action of that moment. */
export function listRowsOf(changes: readonly ChangeRow[], programs: readonly EndedProgram[]): readonly ListRow[] {
  const ended = programs.map((program, i): ListRow => {
    // Ids must rise down the list, which forms its blocks by them.
    const idAbove = changes.findLast(({ at }) => at < program.at)?.id ?? -1;
    return { ...program, type: 'ended', id: idAbove + (i + 1) / (programs.length + 1) };
  });
  return [...ended, ...changes].sort((a, b) => a.at - b.at);
}
