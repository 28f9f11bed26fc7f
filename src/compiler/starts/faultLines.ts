/** Writes a journal's faults as control lines: the inverse of `faultsOfLine`. */
import { memberName } from '../../base/index.ts';
import { printLinks } from '../../runs/index.ts';
import {
  type CutCause,
  type Fault,
  type FaultOf,
  hasLink,
  isFault,
  type JournalEntry,
  type Links,
  type MessageRule,
  MILLISECOND,
  rulesAfter,
  SECOND,
  type SimTime,
} from '../../sim/index.ts';
import type { ControlEvent, ConvertedActions, LineSource } from './runEvent.ts';
import type { StartTexts } from './texts.ts';

export function durationText(time: SimTime): string {
  return time < SECOND ? `${time / MILLISECOND}ms` : `${time / SECOND}s`;
}

export function clientName(client: number): string {
  return `client${client}`;
}

/** @param refused the faults whose lines have failed in the lesson */
export function convertFaults(
  journal: readonly JournalEntry[],
  refused: ReadonlySet<LineSource>,
  texts: StartTexts,
): ConvertedActions {
  const events: ControlEvent[] = [];
  const leftOut: string[] = [];
  const network: Network = { cuts: [], rules: [] };
  for (const { at, action } of journal) {
    if (!isFault(action)) continue;
    if ('id' in action) leftOut.push(texts.oneMessage(action.message, printLinks(action.links)));
    else if (action.type === 'restore') leftOut.push(texts.noLine('etcdutl snapshot restore'));
    else {
      const lines = [linesOf(action, network)].flat();
      // A moved partition is cut, and then its old links are healed, after which it is cut again.
      const last = events.at(-1);
      if (action.type === 'heal' && last?.at === at && lines.indexOf(last.line) > 0) events.pop();
      if (refused.has(action)) leftOut.push(...lines.map(texts.noLine));
      else events.push(...lines.map((line): ControlEvent => ({ type: 'control', at, source: action, line })));
    }
  }
  return { events, leftOut };
}

/** The faults of links that are in effect. */
interface Network {
  cuts: readonly { readonly cause: CutCause; readonly links: Links; readonly line: string }[];
  rules: readonly MessageRule[];
}

function linesOf(
  fault: Exclude<Fault, { readonly id: number } | FaultOf<'restore'>>,
  network: Network,
): string | readonly string[] {
  const member = 'member' in fault ? memberName(fault.member) : '';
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
    case 'cut': {
      const line = cutLine(fault);
      network.cuts = [...network.cuts, { ...fault, line }];
      return line;
    }
    case 'heal':
      return healLines(fault, network);
    case 'slow':
      return fault.latency === undefined ? `slow ${links}` : `slow ${links} ${durationText(fault.latency)}`;
    default:
      network.rules = rulesAfter(network.rules, fault);
      return fault.type === 'healMessages' ? healAndCut(fault.links, network) : ruleLine(fault, printLinks(fault.links));
  }
}

function ruleLine(fault: MessageRule | FaultOf<'release'>, links: string): string {
  if (fault.type === 'reorder') return `reorder ${links} ${durationText(fault.delay)}`;
  if ('percent' in fault) return `${fault.type} ${links} ${fault.percent}%`;
  return [fault.type === 'dropNext' ? 'drop next' : fault.type, fault.message, links].filter(Boolean).join(' ');
}

function clockChanges({ rate, jump }: FaultOf<'clock'>): readonly string[] {
  if (rate === undefined && jump === undefined) return ['ok'];
  const changes: string[] = [];
  if (rate) changes.push(`x${rate}`);
  if (jump) changes.push(`${jump < 0 ? '-' : '+'}${durationText(Math.abs(jump))}`);
  return changes;
}

function cutLine({ cause, links }: FaultOf<'cut'>): string {
  if (cause.startsWith('isolate:')) return cause.replace(':', ' n');
  const right = targetsOf(links, links[0]?.[0]);
  const left = targetsOf(links, right[0]);
  const isApart = left.every((a) => right.every((b) => hasLink(links, a, b) && hasLink(links, b, a)));
  const isPartition = cause !== 'hand' && isApart && links.length === 2 * left.length * right.length;
  return isPartition ? `split ${memberList(left)} | ${memberList(right)}` : `cut ${printLinks(links)}`;
}

/** No line removes only one cause. `heal` removes them all and the faults of messages, which `rejoin` keeps. */
function healLines({ cause, links }: FaultOf<'heal'>, network: Network): readonly string[] {
  const before = network.cuts;
  const isHealed = (cut: Network['cuts'][number], link: Links[number]) =>
    (cause === 'all' || cause === cut.cause) && hasLink(links, ...link);
  network.cuts = before.flatMap((cut) => {
    const rest = cut.links.filter((link) => !isHealed(cut, link));
    if (rest.length === cut.links.length) return [cut];
    return rest.length === 0 ? [] : [{ ...cut, links: rest, line: `cut ${printLinks(rest)}` }];
  });
  const healed = links.filter((link) => before.some((cut) => hasLink(cut.links, ...link) && isHealed(cut, link)));
  if (healed.length === 0) return [];
  const { cuts, rules } = network;
  if (cuts.length + rules.length > 0 && !overlaps(healed, [...cuts, ...rules])) return [`heal ${printLinks(healed)}`];
  return [rules.length === 0 ? 'heal' : rejoinLine(before), ...cuts.map(({ line }) => line)];
}

/** Ends the faults of messages on these links, and keeps their cuts. */
function healAndCut(links: Links, { cuts }: Network): readonly string[] {
  return [`heal ${printLinks(links)}`, ...(overlaps(links, cuts) ? [rejoinLine(cuts), ...cuts.map(({ line }) => line)] : [])];
}

function rejoinLine(cuts: Network['cuts']): string {
  return `rejoin ${memberList([...new Set(cuts.flatMap(({ links }) => links.map(([from]) => from)))].sort())}`;
}

function overlaps(links: Links, faults: readonly { readonly links: Links }[]): boolean {
  return faults.some((fault) => links.some((link) => hasLink(fault.links, ...link)));
}

function targetsOf(links: Links, member: number | undefined): readonly number[] {
  return links.filter(([from]) => from === member).map(([, to]) => to);
}

function memberList(members: readonly number[]): string {
  return members.map(memberName).join();
}
