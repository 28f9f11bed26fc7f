/** The state from which a goal that is set on the page starts. */
import type { RunPoint } from '../../../../lessons/index.ts';
import { createFrameBuilder, project } from '../../../../view/index.ts';
import type { Run, SavedRun } from '../../../../workers/index.ts';
import { exportActionsToPlayhead } from '../../../persistence/importExport/exportRun.ts';
import { challengeOfRun } from '../../../session/challengeOfRun.ts';

export interface GoalStart extends RunPoint {
  /** Without consoles, whose history could give the solution away, and without pending actions. */
  readonly run: SavedRun;
}

export function startAtPlayhead(run: Run): GoalStart {
  const { challenge: _, ...saved } = exportActionsToPlayhead(run);
  const journal = saved.journal.filter(({ at }) => at < saved.end);
  return { run: { ...saved, journal }, journal, frame: run.frame() };
}

/** Undefined if the run has no challenge, or its trace does not cover that start. */
export function startOfChallenge(run: Run): GoalStart | undefined {
  const saved = challengeOfRun(run)?.run;
  if (saved === undefined || run.state().missing !== undefined) return undefined;
  return { run: saved, journal: saved.journal, frame: project(createFrameBuilder(run.recording()), saved.end - 1) };
}
