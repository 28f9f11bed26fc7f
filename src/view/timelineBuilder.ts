/** Builds the timeline (member lanes, term bands and user actions) incrementally from the recorded rows. */

import {
  type Action,
  BootRow,
  type CallAction,
  COMMAND_NAMES,
  commandPartOf,
  type Fault,
  isPageLookUp,
  isStart,
  MessageFaultRow,
  ROW_KIND,
  RoleRow,
  type Row,
  StopRow,
} from '../sim/index.ts';
import { membersOf } from './fold/faults/faultView.ts';
import { describeAction, isHarmful } from './fold/faults/table.ts';
import { ROLES } from './fold/members.ts';
import { recordedRow } from './fold/rowStore.ts';
import type { Recording } from './fold/traceRecording.ts';
import type { StopKind } from './frame/callPhase.ts';
import { groupsAcross } from './frame/links.ts';
import { contenderOf, type LockContender, type LockStep, nextStepOf } from './frame/lockContenders.ts';
import type { LaneSegment, TermBand, Timeline, TimelineEvent, WorkloadSample } from './frame/timeline.ts';
import { sampleWorkload } from './frame/workload.ts';

export interface TimelineBuilder {
  position: number;
  readonly segments: LaneSegment[];
  /** Index in `segments` of each member's current segment, by ordinal - 1; -1 = none yet. */
  readonly current: number[];
  /** The members that were crashed and not started since. */
  readonly crashed: Set<number>;
  readonly bands: TermBand[];
  /** The highest term that a member of the latest generation has entered. Its band begins once no earlier leader still leads. */
  highestTerm: number;
  /** The members of the latest generation, whose terms make the bands from `firstBand` on; undefined in the first generation. */
  newCluster: { readonly generation: number; readonly firstBand: number; readonly members: Set<number> } | undefined;
  readonly events: TimelineEvent[];
  /** The `lock` and `elect` commands that have not released their key. */
  readonly contenders: Set<LockContender & { step: LockStep }>;
  /** By client, the name of its latest command and the requests that this command has made. */
  readonly commands: Map<number, { readonly name: string; readonly requests: Set<string> }>;
  workload: WorkloadSample[] | undefined;
  timeline: Timeline;
}

export function createTimelineBuilder(members: number): TimelineBuilder {
  return {
    position: 0,
    segments: [],
    current: new Array<number>(members).fill(-1),
    crashed: new Set(),
    bands: [],
    highestTerm: 0,
    newCluster: undefined,
    events: [],
    contenders: new Set(),
    commands: new Map(),
    workload: undefined,
    timeline: { live: 0, segments: [], bands: [], events: [] },
  };
}

/** Processes the rows recorded since the last call. Returns the timeline up to live. */
export function updateTimeline(state: TimelineBuilder, recording: Recording): Timeline {
  const { live } = recording;
  if (state.position === recording.count && state.timeline.live === live) return state.timeline;
  for (; state.position < recording.count; state.position++) addRow(state, recordedRow(recording, state.position), recording);
  state.timeline = {
    live,
    segments: state.segments.map((segment) => (segment.to > live ? { ...segment, to: live } : segment)),
    bands: state.bands.map((band) => (band.to > live ? { ...band, to: live } : band)),
    events: state.timeline.events.length === state.events.length ? state.timeline.events : state.events.slice(),
    workload: state.workload?.slice(),
  };
  return state.timeline;
}

/**
 * Restores the timeline before a recording that starts at a checkpoint.
 *
 * @param rows the result of `timelineRows`
 */
export function restoreTimeline(state: TimelineBuilder, rows: readonly Row[], recording: Recording): void {
  for (const row of rows) addRow(state, row, recording);
  state.position = recording.first;
}

function addRow(state: TimelineBuilder, row: Row, recording: Recording): void {
  switch (row.kind) {
    case ROW_KIND.action: {
      const action = recording.actions.get(row.ref);
      const event = action === undefined ? undefined : eventOf(state, asTyped(state, action), row.time);
      if (event !== undefined) state.events.push(asPartOfMove(event, state.events.at(-1)));
      if (action?.type === 'workload' && action.rate > 0) state.workload ??= [];
      if (action?.type === 'crash') state.crashed.add(action.member);
      else if (action !== undefined && isStart(action)) state.crashed.delete(action.member);
      else if (action?.type === 'restore') state.crashed.clear();
      return;
    }
    case ROW_KIND.messageFault:
      if (MessageFaultRow.effect(row) === 'absent')
        markIneffective(state, row.time, recording.actions.get(MessageFaultRow.order(row)));
      return;
    case ROW_KIND.end:
      if (state.workload !== undefined) sampleWorkload(state.workload, row);
      return;
    case ROW_KIND.boot:
      if (BootRow.isForced(row)) {
        state.newCluster = { generation: BootRow.generation(row), firstBand: state.bands.length, members: new Set() };
        state.highestTerm = 0;
      }
      if (BootRow.generation(row) === state.newCluster?.generation) state.newCluster.members.add(row.a);
      // If a member is started and crashed at the same time, its stop row precedes its boot row, and it must stay stopped.
      if (!state.crashed.has(row.a)) beginSegment(state, row.a, row.time, 0, 'follower');
      return;
    case ROW_KIND.stop: {
      const reason = StopRow.reason(row);
      if (reason === 'threw') state.events.push({ time: row.time, kind: 'threw', fault: true, members: [row.a], text: '' });
      beginSegment(state, row.a, row.time, 0, 'stopped', reason === 'crash' ? {} : { isNoCrash: true });
      beginLeaderlessBand(state, row.time);
      return;
    }
    case ROW_KIND.role: {
      const role = ROLES[RoleRow.code(row)] ?? 'follower';
      const current = currentSegment(state, row.a);
      const isChanged = current?.role !== role || current.term !== row.term;
      if (isChanged && !state.crashed.has(row.a)) beginSegment(state, row.a, row.time, row.term, role);
      updateTermBands(state, row);
      return;
    }
    default:
      return;
  }
}

/** Names the calls that begin and end a `lock` or `elect` after that command, and leaves those in between unlabelled. */
function asTyped({ contenders, commands }: TimelineBuilder, action: Action): Action {
  if (action.type !== 'call' || action.text === '') return action;
  const added = contenderOf(action);
  if (added !== undefined) {
    contenders.add({ ...added, step: 'enqueue' });
    return { ...action, text: added.command };
  }
  for (const contender of contenders) {
    const step = nextStepOf(contender, action);
    if (step === undefined) continue;
    if (step === 'release') contenders.delete(contender);
    else if (step !== 'keepAlive') contender.step = step;
    return { ...action, text: step === 'release' ? contender.command : '' };
  }
  return { ...action, text: firstCallText(commands, action) };
}

/**
 * Returns the label of a command's first call, and '' for its later calls. A command never repeats a request, so a repeated request
 * means that the client has run the command again.
 */
function firstCallText(commands: TimelineBuilder['commands'], action: CallAction): string {
  const { client, request, text } = action;
  const part = commandPartOf(action);
  const { name, position } = part ?? { name: COMMAND_NAMES[request.type], position: 1 };
  // A command with credentials sends Authenticate first. That call is labelled, because the command ends there if it fails. It is
  // not recorded in `commands`, so the next call, which has the command's arguments, is labelled too.
  if (request.type === 'authenticate') return position === 1 ? text : '';
  const key = `${position} ${request.type} ${request.type === 'alarm' && request.action}`;
  const latest = commands.get(client);
  const isFirst = latest?.name !== name || latest.requests.has(key);
  commands.set(client, { name, requests: (isFirst ? new Set<string>() : latest.requests).add(key) });
  return isFirst ? (part?.name ?? text) : '';
}

/** Marks the event of a drop, delay or duplication as harmless, because the message that it targets was not in flight. */
function markIneffective({ events }: TimelineBuilder, time: number, action: Action | undefined): void {
  const at = events.findLastIndex((event) => event.time === time && event.kind === action?.type && event.fault);
  const event = events[at];
  if (event?.action !== undefined) events[at] = { ...event, fault: false, action: { ...event.action, variant: 'absent' } };
}

function beginSegment(
  state: TimelineBuilder,
  member: number,
  time: number,
  term: number,
  role: LaneSegment['role'],
  stopKind: StopKind = {},
): void {
  const at = state.current[member - 1] ?? -1;
  const before = state.segments[at];
  if (before !== undefined) {
    if (before.role === 'leader') endLeadership(state, before, time);
    if (before.from === time) {
      state.segments[at] = { member, from: time, to: before.to, term, role, ...stopKind };
      return;
    }
    state.segments[at] = { ...before, to: time };
  }
  state.current[member - 1] = state.segments.length;
  state.segments.push({ member, from: time, to: Number.POSITIVE_INFINITY, term, role, ...stopKind });
}

function endLeadership({ bands }: TimelineBuilder, { member, term }: LaneSegment, time: number): void {
  const at = bands.findLastIndex((band) => band.term === term && band.leader === member);
  const band = bands[at];
  if (band !== undefined) bands[at] = { ...band, ledUntil: time };
}

function updateTermBands(state: TimelineBuilder, row: Row): void {
  if (state.newCluster?.members.has(row.a) === false) return;
  state.highestTerm = Math.max(state.highestTerm, row.term);
  if (!RoleRow.isLeader(row)) {
    beginLeaderlessBand(state, row.time);
    return;
  }
  beginBand(state, row.term, row.time);
  const at = state.bands.findLastIndex((band) => band.term === row.term);
  const band = state.bands[at];
  if (band !== undefined && band.leader !== row.a) state.bands[at] = { ...band, leader: row.a, ledUntil: undefined };
}

/** Begins the band of the highest term, unless the current band's leader still leads. */
function beginLeaderlessBand(state: TimelineBuilder, time: number): void {
  const leader = currentBand(state)?.leader ?? 0;
  if (currentSegment(state, leader)?.role !== 'leader') beginBand(state, state.highestTerm, time);
}

/** Does nothing unless `term` is higher than the current band's. */
function beginBand(state: TimelineBuilder, term: number, time: number): void {
  if (term <= (currentBand(state)?.term ?? 0)) return;
  const last = state.bands.at(-1);
  if (last !== undefined) state.bands[state.bands.length - 1] = { ...last, to: time };
  state.bands.push({ from: time, to: Number.POSITIVE_INFINITY, term, leader: 0 });
}

/** The last band, if it belongs to the latest generation. */
function currentBand({ bands, newCluster }: TimelineBuilder): TermBand | undefined {
  return bands.length === newCluster?.firstBand ? undefined : bands.at(-1);
}

function currentSegment({ segments, current }: TimelineBuilder, member: number): LaneSegment | undefined {
  return segments[current[member - 1] ?? -1];
}

function eventOf(state: TimelineBuilder, action: Action, time: number): TimelineEvent | undefined {
  const description = describeAction(action);
  if (description === undefined || action.type === 'cancel') return undefined;
  if (action.type === 'call' && isPageLookUp(action)) return undefined;
  const event = { time, action: description, text: description.text };
  if (action.type === 'call') return { ...event, kind: 'call', call: action.call, fault: false, members: action.endpoints };
  const members = 'links' in action ? membersOf(action.links) : description.members;
  const is = makesThreeOrMoreGroups(state, action) ? 'split' : description.is;
  return { ...event, action: { ...description, is }, kind: action.type, fault: isHarmful(action), members };
}

/** The journal records a partition into three or more groups as a plain cut, so this function recognizes it by its links. */
function makesThreeOrMoreGroups({ current, segments }: TimelineBuilder, fault: Fault): boolean {
  if (fault.type !== 'cut') return false;
  // A removed member keeps its lane, where it counts as stopped.
  const running = current.flatMap((at, i) => (segments[at]?.role === 'stopped' ? [] : i + 1));
  const members = new Set([...running, ...membersOf(fault.links)]);
  return groupsAcross(fault.links, [...members]).length > 2;
}

/**
 * Moving a member across a partition adds a new wall, and removes the old wall at the same time. The network is still split, so the
 * removal is described as part of the new partition, and not as a repair.
 */
function asPartOfMove(event: TimelineEvent, previous: TimelineEvent | undefined): TimelineEvent {
  const isMove =
    event.action?.is === 'heal' &&
    event.action.variant === 'split' &&
    previous?.time === event.time &&
    previous.action?.is === 'split';
  return isMove ? { ...previous, kind: event.kind, members: event.members } : event;
}
