/** The `show` key of a step: reads it, and finds the log line, entry, request or message that it names when the scene plays. */
import { formatHex, memberName } from '../base/index.ts';
import { describeUnknown, MESSAGE_KINDS, type RunPoint } from '../lessons/index.ts';
import { type ShownView, VIEW_NAMES } from '../runs/index.ts';
import { hostLines, type InlineRun, type SimTime, toServerLine } from '../sim/index.ts';
import { highestTermLeader, logTerm, passesFilter } from '../view/index.ts';
import type { YamlNode } from './yaml.ts';

export const SHOW_KEYS = ['view', 'member', 'line', 'entry', 'command', 'message'] as const;

export interface ShowSource extends Readonly<Partial<Record<'line' | 'entry' | 'command' | 'message', YamlNode>>> {
  readonly view: ShownView['view'];
  readonly member: number | undefined;
}

/**
 * @param members the ordinals that exist at this step
 * @param commands the names that exist at this step
 */
export function readShow(node: YamlNode, members: readonly number[], commands: readonly string[]): ShowSource {
  const fields: Partial<Record<(typeof SHOW_KEYS)[number], YamlNode>> = node.isMapping()
    ? node.fields(...SHOW_KEYS)
    : { view: node };
  const { view: viewNode, member, ...subjects } = fields;
  const { line, entry, command, message } = subjects;
  const view = readView(viewNode ?? node.fail('view is missing'));
  Object.values(subjects)[1]?.fail('a view shows only one of line, entry, command and message');
  if (view !== 'memberLog') line?.fail('has no effect on this view; it belongs to memberLog');
  if (entry !== undefined && !/^[1-9]\d*$/.test(entry.text())) entry.fail('expected a log index');
  if (command !== undefined) oneOf(command, 'command', commands);
  if (message !== undefined) oneOf(message, 'message type', Object.keys(MESSAGE_KINDS));
  const names = members.map(memberName);
  return { view, member: member && Number(oneOf(member, 'member', names).slice(1)), ...subjects };
}

export function readView(node: YamlNode): ShownView['view'] {
  return oneOf(node, 'view', VIEW_NAMES);
}

function oneOf<T extends string>(node: YamlNode, what: string, known: readonly T[]): T {
  const name = node.text();
  return known.find((each) => each === name) ?? node.fail(describeUnknown(what, name, known));
}

/**
 * @param hasCall whether a named command has made a call
 * @returns the view, or a description of what is missing at this moment
 */
export function resolveShow(
  { view, member, line, entry, command, message }: ShowSource,
  { frame, journal }: RunPoint,
  run: InlineRun,
  hasCall: (command: string, call: number) => boolean,
): ShownView | string {
  const owner = member ?? highestTermLeader(frame)?.ordinal ?? 0;
  if (owner === 0 && (line ?? entry) !== undefined) return 'there is no leader: name a member';
  if (line !== undefined) {
    const text = line.text();
    return hasLogged(run, owner, text, frame.time)
      ? { view, member: owner, line: text }
      : `${memberName(owner)} has not logged “${text}”`;
  }
  if (entry !== undefined) {
    const index = Number(entry.text());
    const log = frame.members[owner - 1]?.log;
    const term = log === undefined ? 0 : logTerm(log, index);
    return term > 0 ? { view, entry: { term, index } } : `${memberName(owner)} has no entry ${index}`;
  }
  if (command !== undefined) {
    const action = journal.findLast(({ action }) => action.type === 'call' && hasCall(command.text(), action.call))?.action;
    if (action?.type !== 'call') return `${command.text()} has sent no request`;
    return { view, ...(view === 'store' && member !== undefined && { member }), call: action.call };
  }
  if (message !== undefined) {
    const kinds = MESSAGE_KINDS[message.text()] ?? [];
    const flight = frame.flights.findLast(({ kind, from }) => kinds.includes(kind) && from === (member ?? from));
    return flight ? { view, message: { id: flight.id, sentAt: flight.sentAt } } : `no ${message.text()} is in flight`;
  }
  return member === undefined ? { view } : { view, member };
}

/** For a stopped member, only the lines of its panic or fatal error remain. */
function hasLogged({ hosts, kernel }: InlineRun, member: number, text: string, at: SimTime): boolean {
  const host = hosts.get(member);
  const lines = host === undefined ? (kernel.members[member - 1]?.lastStop?.lines ?? []) : hostLines(host, 0, at + 1);
  const names = new Map(kernel.members.map(({ id, ordinal }) => [formatHex(id), memberName(ordinal)]));
  return lines.some(({ time, line }) =>
    passesFilter({ number: 0, time, wallTime: time, ...toServerLine(line) }, { level: 'info', text }, names),
  );
}
