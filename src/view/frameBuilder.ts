/** Computes the `Frame` at any playhead by folding the recording forward from the nearest keyframe. */
import { assert, cloneChunks, deepEqual, firstWhere } from '../base/index.ts';
import { settleChanges } from './changes/foldChanges.ts';
import { islandsOf } from './facts/islands.ts';
import { countedConfig, frameOfFold, memberFrame } from './fold/frameOfFold.ts';
import { recordedRow, recordedTime } from './fold/rowStore.ts';
import { cloneFold, createFold, type Fold, textsOf } from './fold/state.ts';
import type { Recording } from './fold/traceRecording.ts';
import { foldRow, isDue, settleFold } from './foldTrace.ts';
import type { ConfigFrame, Frame, Island } from './frame/frame.ts';
import { quorumOf } from './frame/quorum.ts';
import { CLUSTER, tablesAt } from './frame/tablesAt.ts';

/** Rows between two keyframes. */
const KEYFRAME_INTERVAL = 8_192;
/** Rows between two of the keyframes that are kept only near the playhead. */
const NEARBY_INTERVAL = 256;

export interface FrameBuilder {
  readonly recording: Recording;
  /** Immutable copies of the fold at regular positions, ascending. The first is at the start of the recording. */
  readonly keyframes: Fold[];
  /** The keyframe of the latest short rewind, and closer ones up to the next. A drag backwards thus folds few rows a move. */
  nearby: Fold[];
  fold: Fold;
  time: number;
  frame: Frame;
  /** The frame of the latest time that has been projected. */
  latestFrame: Frame;
  /** Versions of the members in `frame`. */
  versions: number[];
  topology: number;
}

/** A frame builder at time 0. */
export function createFrameBuilder(recording: Recording): FrameBuilder {
  const fold = createFold(recording.members);
  const frame = frameOfFold(cloneFold(fold), 0, recording);
  const frameBuilder: FrameBuilder = {
    recording,
    keyframes: [cloneFold(fold)],
    nearby: [],
    fold,
    time: 0,
    frame,
    latestFrame: frame,
    versions: [],
    topology: -1,
  };
  refresh(frameBuilder);
  return frameBuilder;
}

/** Moves to `time` and returns the frame, which includes the rows at that instant. */
export function project(frameBuilder: FrameBuilder, time: number): Frame {
  if (time < frameBuilder.time || hasKeyframeBetween(frameBuilder, time)) seekToKeyframe(frameBuilder, time);
  const { recording, fold, nearby } = frameBuilder;
  const nearbyEnd = nearby[0] === undefined ? 0 : nearby[0].position + KEYFRAME_INTERVAL;
  while (fold.position < recording.count && recordedTime(recording, fold.position) <= time) {
    const row = recordedRow(recording, fold.position);
    foldRow(fold, row, recording);
    addKeyframeIfDue(frameBuilder.keyframes, fold);
    if (fold.position < nearbyEnd) addKeyframeIfDue(nearby, fold, NEARBY_INTERVAL);
  }
  settleChanges(fold, Math.min(Math.floor(time) + 1, recording.live), recording);
  // The rows at `live` are not recorded yet, and one of them may say that a message which arrives then is lost.
  settleFold(fold, Math.min(time, recording.live - 1));
  frameBuilder.time = time;
  refresh(frameBuilder);
  return frameBuilder.frame;
}

/** Restarts from a checkpoint's fold, which stands for the rows that the recording lacks. */
export function resetFrameBuilder(frameBuilder: FrameBuilder, fold: Fold): void {
  frameBuilder.keyframes.splice(0, frameBuilder.keyframes.length, fold);
  loadKeyframe(frameBuilder, fold);
  frameBuilder.topology = -1;
}

/** Stores a copy of the fold the first time that it reaches a keyframe position. */
export function addKeyframeIfDue(keyframes: Fold[], fold: Fold, interval = KEYFRAME_INTERVAL): void {
  const last = keyframes.at(-1)?.position ?? -1;
  if (isDue(fold, interval) && fold.position > last) keyframes.push(cloneFold(fold));
}

/** Counts discrete changes of the frame. */
export function frameBuilderRevision(frameBuilder: FrameBuilder): number {
  return frameBuilder.fold.revision;
}

/** Whether a keyframe lies between the current position and `time`, so that a forward seek can skip to it. */
function hasKeyframeBetween({ recording, keyframes, fold }: FrameBuilder, time: number): boolean {
  const last = keyframes.at(-1);
  if (last === undefined || last.position <= fold.position) return false;
  const next = keyframes[keyframeBefore(keyframes, ({ position }) => position <= fold.position) + 1];
  return next !== undefined && recordedTime(recording, next.position - 1) <= time;
}

/** Loads the last keyframe before `time`. */
function seekToKeyframe(frameBuilder: FrameBuilder, time: number): void {
  const { recording, keyframes } = frameBuilder;
  const keyframe = keyframeAt(keyframes, recording, time);
  // A long jump is no part of a drag, so it would pay for keyframes that it never uses.
  const isShortRewind = time < frameBuilder.time && frameBuilder.fold.position - keyframe.position < 2 * KEYFRAME_INTERVAL;
  if (frameBuilder.nearby[0] !== keyframe) frameBuilder.nearby = isShortRewind ? [keyframe] : [];
  loadKeyframe(frameBuilder, isShortRewind ? keyframeAt(frameBuilder.nearby, recording, time) : keyframe);
}

function keyframeAt(keyframes: readonly Fold[], recording: Recording, time: number): Fold {
  const keyframe = keyframes[keyframeBefore(keyframes, ({ position }) => recordedTime(recording, position - 1) <= time)];
  assert(keyframe !== undefined, 'there is a keyframe of the start');
  return keyframe;
}

function loadKeyframe(frameBuilder: FrameBuilder, keyframe: Fold): void {
  frameBuilder.fold = cloneFold(keyframe);
  frameBuilder.versions = [];
}

/** Binary search for the last keyframe that satisfies `before`, which the first always does. */
function keyframeBefore(keyframes: readonly Fold[], before: (keyframe: Fold) => boolean): number {
  return firstWhere(keyframes.length - 1, (i) => !before(keyframes[i + 1] as Fold)); // i + 1 is in range
}

/** Rebuilds the frame. Unchanged parts keep their object identity. */
function refresh(frameBuilder: FrameBuilder): void {
  const { fold, frame, recording } = frameBuilder;
  const shown = fold.members.slice(0, fold.count);
  const members =
    frame.members.length !== fold.count || shown.some((member, i) => frameBuilder.versions[i] !== member.version)
      ? shown.map((member, i) => {
          const before = frame.members[i];
          return before !== undefined && frameBuilder.versions[i] === member.version
            ? before
            : memberFrame(member, i + 1, fold, recording);
        })
      : frame.members;
  frameBuilder.versions = shown.map((member) => member.version);
  const isSameTopology = frameBuilder.topology === fold.topology;
  frameBuilder.topology = fold.topology;
  const cut = isSameTopology ? frame.cut : fold.cut.slice();
  const config = configOf(frameBuilder);
  const islands: readonly Island[] = isSameTopology && members === frame.members ? frame.islands : islandsOf(members, cut, config);
  frameBuilder.frame = {
    time: frameBuilder.time,
    members,
    cut,
    linkCutAt: isSameTopology ? frame.linkCutAt : fold.linkCutAt.slice(),
    linkRestoredAt: isSameTopology ? frame.linkRestoredAt : fold.linkRestoredAt.slice(),
    walls: fold.walls,
    faults: fold.faults,
    flights: listOf(fold.flights, frame.flights),
    calls: listOf(fold.calls, frame.calls),
    failedCalls: fold.failedCalls,
    lastCalls: fold.lastCalls,
    highestCommitIndex: fold.highestCommitIndex,
    committed:
      fold.committed.end === frame.committed.end && fold.newCluster === frame.newCluster && fold.losses === frame.losses
        ? frame.committed
        : cloneChunks(fold.committed),
    losses: fold.losses,
    lastLeader: fold.led.member,
    lastLedTerm: fold.led.term,
    leadershipChangedAt: fold.leadershipChangedAt,
    lastFault: fold.lastFault,
    changeList: fold.changeState.list,
    clusterFacts: fold.changeState.cluster,
    oldData: fold.changeState.oldData,
    leases: listOf(fold.changeState.leases, frame.leases),
    islands,
    quorum: quorumOf(config),
    config,
    newCluster: fold.newCluster,
    timing: frame.timing,
    environment: frame.environment,
    unsafe: frame.unsafe,
    lockSessions: fold.lockSessions,
    lastPutKey: fold.lastPutKey,
    askedKey: fold.askedKey,
    internalWrites: fold.internalWrites,
    ...clusterTables(recording, fold, frameBuilder.time),
    stores: frameBuilder.recording.stores,
    statuses: frameBuilder.recording.statuses,
    entryOfCall: frameBuilder.recording.entryOfCall,
    callIndex: recording.callIndex,
    operations: fold.operations,
    phaseTable: recording.phaseTable,
    initialStore: frameBuilder.recording.initialStore,
  };
  if (frameBuilder.time >= frameBuilder.latestFrame.time) frameBuilder.latestFrame = frameBuilder.frame;
}

function clusterTables(recording: Recording, { newCluster }: Fold, time: number) {
  const { revisions, revisionAt, changes, changesAt } = tablesAt(recording.callIndex.tables, CLUSTER, time);
  return { texts: textsOf(recording, newCluster?.generation ?? 0, time), revisions, revisionAt, changes, changesAt };
}

function configOf({ fold, frame, recording }: FrameBuilder): ConfigFrame {
  const config = countedConfig(fold.config, recording);
  return config !== fold.config && deepEqual(config, frame.config) ? frame.config : config;
}

/** The map's values in order; returns `before` itself if it holds the same objects. */
function listOf<T>(map: ReadonlyMap<unknown, T>, before: readonly T[]): readonly T[] {
  if (map.size === before.length) {
    let at = 0;
    let isSame = true;
    for (const item of map.values()) if (item !== before[at++]) isSame = false;
    if (isSame) return before;
  }
  return [...map.values()];
}
