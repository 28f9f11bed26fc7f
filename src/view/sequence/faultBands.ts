/** Derives the intervals in which faults were active from the journal's faults and repairs. */
import { unreachable } from '../../base/index.ts';
import type { Fault, Links } from '../../sim/index.ts';
import { membersOf } from '../fold/faults/faultView.ts';
import { describeFault, isHarmful } from '../fold/faults/table.ts';
import type { FaultBand } from './events.ts';

export interface FaultBands {
  readonly bands: FaultBand[];
  /** The active effects, such as `pause/3` or `cut/1>2/hand`, each with the index of its band. A band ends with its last effect. */
  readonly active: Map<string, number>;
  /** When each member was last started, unless it has been stopped since. A start may fail, so only its boot ends a band. */
  readonly startedAt: Map<number, number>;
}

export function addBoot(state: FaultBands, member: number, time: number): void {
  if (state.startedAt.get(member) === time) endEffects(state, [`crash/${member}/`], time);
}

export function addFault(state: FaultBands, fault: Fault, id: number, time: number): void {
  const begin = (effects: readonly string[], members: readonly number[]) => {
    const added = effects.filter((effect) => !state.active.has(effect));
    if (added.length === 0) return;
    for (const effect of added) state.active.set(effect, state.bands.length);
    state.bands.push({ id, from: time, to: Number.POSITIVE_INFINITY, description: describeFault(fault), members });
  };
  const end = (prefixes: readonly string[]) => endEffects(state, prefixes, time);
  switch (fault.type) {
    case 'crash':
      state.startedAt.delete(fault.member);
      end([`pause/${fault.member}/`]);
      begin([`crash/${fault.member}/`], [fault.member]);
      return;
    case 'restart':
    case 'startExisting':
    case 'forceNewCluster':
      state.startedAt.set(fault.member, time);
      return;
    case 'restore':
      for (let member = 1; member <= fault.size; member++) state.startedAt.set(member, time);
      return;
    case 'shutdown':
      state.startedAt.delete(fault.member);
      begin([`crash/${fault.member}/`], [fault.member]);
      return;
    case 'wipe':
      return;
    case 'pause':
      if (!state.active.has(`crash/${fault.member}/`) || state.startedAt.get(fault.member) === time)
        begin([`pause/${fault.member}/`], [fault.member]);
      return;
    case 'resume':
      end([`pause/${fault.member}/`]);
      return;
    case 'workload':
      return;
    case 'disk':
      end([`disk/${fault.member}/`]);
      if (fault.syncTime !== undefined) begin([`disk/${fault.member}/`], [fault.member]);
      return;
    case 'clock':
      // A jump is an instant, and changes no timing that the diagram shows.
      if (fault.rate === undefined && fault.jump !== undefined) return;
      end([`clock/${fault.member}/`]);
      if ((fault.rate ?? 1) !== 1) begin([`clock/${fault.member}/`], [fault.member]);
      return;
    case 'cut':
      begin(linkEffects('cut', fault.links, `${fault.cause}/`), affectedMembers(fault));
      return;
    case 'heal':
      end(linkEffects('cut', fault.links, fault.cause === 'all' ? '' : `${fault.cause}/`));
      return;
    case 'slow':
      end(linkEffects('slow', fault.links, ''));
      if (fault.latency !== undefined) begin(linkEffects('slow', fault.links, ''), affectedMembers(fault));
      return;
    case 'drop':
    case 'hold':
    case 'loss':
    case 'duplicate':
    case 'reorder': {
      const effects = linkEffects('rule', fault.links, 'message' in fault ? `type/${fault.message}/` : `${fault.type}/`);
      end(effects);
      if (isHarmful(fault)) begin(effects, affectedMembers(fault));
      return;
    }
    case 'release':
      end(linkEffects('rule', fault.links, fault.message === undefined ? 'type/' : `type/${fault.message}/`));
      return;
    case 'healMessages':
      end(linkEffects('rule', fault.links, ''));
      return;
    case 'pauseClient':
    case 'isolateClient':
      begin([`${fault.type}/${fault.client}/`], [-fault.client]);
      return;
    case 'resumeClient':
      end([`pauseClient/${fault.client}/`]);
      return;
    case 'rejoinClient':
      end([`isolateClient/${fault.client}/`]);
      return;
    case 'dropMessage':
    case 'delayMessage':
    case 'duplicateMessage':
    case 'dropNext':
    case 'electionTimeout':
    case 'timeoutFirst':
      return;
    default:
      unreachable(fault);
  }
}

function linkEffects(name: string, links: Links, suffix: string): string[] {
  return links.map(([from, to]) => `${name}/${from}>${to}/${suffix}`);
}

function endEffects({ bands, active }: FaultBands, prefixes: readonly string[], time: number): void {
  for (const [effect, index] of active) {
    if (!prefixes.some((prefix) => effect.startsWith(prefix))) continue;
    active.delete(effect);
    const band = bands[index];
    if (band !== undefined && ![...active.values()].includes(index)) bands[index] = { ...band, to: time };
  }
}

/** The members that the description names; otherwise those on the most links, which in a partition are the smaller side. */
function affectedMembers(fault: Extract<Fault, { readonly links: Links }>): readonly number[] {
  const named = describeFault(fault).members;
  if (named.length > 0) return named;
  const all = membersOf(fault.links);
  const peersOf = (member: number) =>
    membersOf(fault.links.filter((link) => link.includes(member))).filter((peer) => peer !== member);
  if (fault.type !== 'cut') return all;
  const most = Math.max(...all.map((member) => peersOf(member).length));
  const otherSide = peersOf(all.find((member) => peersOf(member).length === most) ?? 0);
  return all.filter((member) => !otherSide.includes(member));
}
