/**
 * The names that scripts use for members of `Run` and `Frame` that the source calls differently. They are public API
 * (`docs/scripting.md`).
 */
import { type Frame, type LineFilter, lastFaultOrElectionAt } from '../../view/index.ts';
import type { Run, RunState } from '../../workers/index.ts';

export type ScriptedRun = ReturnType<typeof aliasesOf> & Run & { again(): ScriptedRun };

/** Adds the aliases to the run itself. The page keys its stores by a run's identity, so a wrapper would count as another run. */
export function withScriptAliases(run: Run): ScriptedRun {
  if ('again' in run) return run as ScriptedRun; // only this function adds `again`
  return Object.assign(run, aliasesOf(run), { again: () => withScriptAliases(run.recreate()) });
}

const NO_CHANGES = new Map<string, never>();

/** Changes the frame itself, because the page compares frames and members by identity. */
function withFrameAliases(frame: Frame): Frame {
  if (Object.hasOwn(frame, 'flag')) return frame;
  for (const member of frame.members) Object.assign(member, { passed: member.lastForwarded });
  const { highestCommitIndex: flag, initialStore: begun, linkCutAt: partedAt, linkRestoredAt: rejoinedAt } = frame;
  const firstElectionAt = frame.members.find(({ role }) => role === 'leader')?.changedAt;
  const disturbedAt = lastFaultOrElectionAt(frame);
  const removed = { ownChanges: NO_CHANGES, lastFaultOrElectionAt: Number.isFinite(disturbedAt) ? disturbedAt : firstElectionAt };
  return Object.assign(frame, { flag, begun, partedAt, rejoinedAt, ...removed });
}

function aliasesOf(run: Run) {
  const { frame, publishedFrame, state } = run;
  return {
    frame: () => withFrameAliases(frame()),
    publishedFrame: () => withFrameAliases(publishedFrame()),
    state: () => withStateAliases(state()),
    setPace: run.setSpeed,
    prove: run.verifyReplay,
    isKept: run.isReopened,
    told: () => run.publishedFrame(),
    beats: run.publishTicks,
    describe: run.setAnnotations,
    undone: run.pendingActions,
    memberAt: (member: number, time: number) => run.query('member', time, member),
    storeAt: (member: number, time: number, prefix: string) => run.query('store', time, member, prefix),
    watchesAt: (time: number) => run.query('watches', time),
    leasesAt: (time: number) => run.query('leases', time),
    namesAt: (member: number, time: number, prefix: string) => run.query('names', time, member, prefix),
    linesAt: (member: number, time: number, filter: LineFilter) => run.query('logLines', time, member, filter),
    digestsAt: (time: number) => run.query('digests', time),
    meaningAt: (time: number) => run.query('resultDigest', time),
  };
}

/** Adds the aliases to the state itself, which must stay the same object until it changes. */
function withStateAliases(state: RunState) {
  return Object.assign(state, { pace: state.speed, proof: state.replayCheck, about: state.annotations });
}
