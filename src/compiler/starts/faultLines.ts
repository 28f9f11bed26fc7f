/** Writes a journal's faults as control lines: the inverse of `faultsOfLine`. */
import { unreachable } from '../../base/index.ts';
import { printLinks } from '../../runs/index.ts';
import {
  type CutCause,
  type Fault,
  type FaultOf,
  isFault,
  type JournalEntry,
  type Links,
  MILLISECOND,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import type { ControlEvent, ConvertedActions } from './runEvent.ts';
import type { StartTexts } from './texts.ts';

export function durationText(time: SimTime): string {
  return time < SECOND ? `${time / MILLISECOND}ms` : `${time / SECOND}s`;
}

export function clientName(client: number): string {
  return `client${client}`;
}

export function convertFaults(journal: readonly JournalEntry[], texts: StartTexts): ConvertedActions {
  const events: ControlEvent[] = [];
  const leftOut: string[] = [];
  const cuts: Cuts = new Map();
  for (const { at, action } of journal) {
    if (!isFault(action)) continue;
    if ('id' in action) leftOut.push(texts.oneMessage(action.message, printLinks(action.links)));
    else if (action.type === 'restore') leftOut.push(texts.noLine('etcdutl snapshot restore'));
    else for (const line of [linesOf(action, cuts)].flat()) events.push({ type: 'control', at, line });
  }
  return { events, leftOut };
}

/** The causes of each link that is cut. */
type Cuts = Map<string, readonly CutCause[]>;

function linesOf(fault: Exclude<Fault, { readonly id: number } | FaultOf<'restore'>>, cuts: Cuts): string | readonly string[] {
  const member = 'member' in fault ? `n${fault.member}` : '';
  const links = 'links' in fault ? printLinks(fault.links) : undefined;
  if (links === '') return [];
  switch (fault.type) {
    case 'crash':
      return `stop ${member}`;
    case 'restart':
      return `start ${member}`;
    case 'startExisting':
      return `start ${member} --initial-cluster-state existing`;
    case 'forceNewCluster':
      return `start ${member} --force-new-cluster`;
    case 'shutdown':
    case 'pause':
    case 'resume':
      return `${fault.type} ${member}`;
    case 'wipe':
      return `${fault.isDestroyed ? 'destroy' : 'wipe'} ${member}`;
    case 'electionTimeout':
      return `timeout ${memberList(fault.members)}`;
    case 'timeoutFirst':
      return `first ${member}`;
    case 'disk':
      return `disk ${member} ${typeof fault.syncTime === 'number' ? `slow ${durationText(fault.syncTime)}` : (fault.syncTime ?? 'ok')}`;
    case 'clock':
      return clockChanges(fault).map((change) => `clock ${member} ${change}`);
    case 'workload':
      return fault.rate === 0 ? 'workload stop' : `workload ${fault.rate}/s reads ${fault.reads}% keys ${fault.keys}`;
    case 'pauseClient':
    case 'resumeClient':
    case 'isolateClient':
    case 'rejoinClient':
      return `${fault.type.replace('Client', '')} client ${clientName(fault.client)}`;
    case 'cut':
      return cutLine(fault, cuts);
    case 'heal':
      return healLines(fault, cuts);
    case 'healMessages':
      return `heal ${links}`;
    case 'slow':
      return fault.latency === undefined ? `slow ${links}` : `slow ${links} ${durationText(fault.latency)}`;
    case 'dropNext':
      return `drop next ${fault.message} ${links}`;
    case 'drop':
    case 'hold':
    case 'release':
      return [fault.type, fault.message, links].filter(Boolean).join(' ');
    case 'loss':
    case 'duplicate':
      return `${fault.type} ${links} ${fault.percent}%`;
    case 'reorder':
      return `reorder ${links} ${durationText(fault.delay)}`;
    default:
      return unreachable(fault);
  }
}

function clockChanges({ rate, jump }: FaultOf<'clock'>): readonly string[] {
  if (rate === undefined && jump === undefined) return ['ok'];
  return [...(rate ? [`x${rate}`] : []), ...(jump ? [`${jump < 0 ? '-' : '+'}${durationText(Math.abs(jump))}`] : [])];
}

function cutLine({ cause, links }: FaultOf<'cut'>, cuts: Cuts): string {
  for (const link of links) cuts.set(String(link), [...(cuts.get(String(link)) ?? []), cause]);
  if (cause.startsWith('isolate:')) return cause.replace(':', ' n');
  const right = targetsOf(links, links[0]?.[0]);
  const left = targetsOf(links, right[0]);
  const isPartition = cause !== 'hand' && links.length === 2 * left.length * right.length;
  return isPartition ? `split ${memberList(left)} | ${memberList(right)}` : `cut ${printLinks(links)}`;
}

/** A `heal` line removes every cause, so it names only the links that have lost their last one. */
function healLines({ cause, links }: FaultOf<'heal'>, cuts: Cuts): readonly string[] {
  const healed: Links[number][] = [];
  for (const link of links) {
    const remaining = (cuts.get(String(link)) ?? []).filter((each) => cause !== 'all' && each !== cause);
    if (remaining.length > 0) cuts.set(String(link), remaining);
    else if (cuts.delete(String(link))) healed.push(link);
  }
  return healed.length === 0 ? [] : [cuts.size === 0 ? 'heal' : `heal ${printLinks(healed)}`];
}

function targetsOf(links: Links, member: number | undefined): readonly number[] {
  return links.filter(([from]) => from === member).map(([, to]) => to);
}

function memberList(members: readonly number[]): string {
  return members.map((member) => `n${member}`).join();
}
