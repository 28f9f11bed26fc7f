/** Finds the user's actions that keep links cut or slow, by folding the journal. */
import { actionRef, type EventRef, type FaultOf, type JournalEntry, type SimTime } from '../../sim/index.ts';

export interface LinkFault {
  readonly ref: EventRef;
  readonly action: FaultOf<'cut' | 'slow'>;
}

/** The actions up to `time` that are still in effect on one of `links`, in either direction, oldest first. */
export function linkFaultsAt(
  journal: readonly JournalEntry[],
  time: SimTime,
  links: readonly (readonly [number, number])[],
): readonly LinkFault[] {
  /** For each directed link, the faults by their cause. */
  const activeByLink = new Map(
    links.flatMap(([a, b]) => [`${a}>${b}`, `${b}>${a}`]).map((link) => [link, new Map<string, LinkFault>()]),
  );
  const faults: LinkFault[] = [];
  for (const entry of journal) {
    const { action } = entry;
    if (entry.at > time || (action.type !== 'cut' && action.type !== 'heal' && action.type !== 'slow')) continue;
    const affected = action.links.flatMap(([from, to]) => activeByLink.get(`${from}>${to}`) ?? []);
    if (action.type === 'heal') {
      for (const causes of affected)
        for (const cause of causes.keys())
          if (action.cause === 'all' ? cause !== 'slow' : cause === action.cause) causes.delete(cause);
      continue;
    }
    const fault = { ref: actionRef(entry), action };
    faults.push(fault);
    for (const causes of affected) {
      if (action.type === 'cut') causes.set(action.cause, causes.get(action.cause) ?? fault);
      else if (action.latency === undefined) causes.delete('slow');
      else causes.set('slow', fault);
    }
  }
  const inEffect = new Set([...activeByLink.values()].flatMap((causes) => [...causes.values()]));
  return faults.filter((fault) => inEffect.has(fault));
}
