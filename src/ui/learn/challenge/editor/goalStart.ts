/** The state from which a goal that is set on the page starts. */
import type { Messages } from '../../../../i18n/index.ts';
import type { RunPoint } from '../../../../lessons/index.ts';
import { createFrameBuilder, project } from '../../../../view/index.ts';
import { type Run, type RunWithStandIns, replaceHiddenPasswords, type SavedRun } from '../../../../workers/index.ts';
import type { Sessions } from '../../../core/consoles/consoles.ts';
import { exportToPlayhead } from '../../../persistence/importExport/exportRun.ts';
import { challengeOfRun } from '../../../session/challengeOfRun.ts';

export interface GoalStart extends RunPoint {
  /** Without consoles, whose history could give the solution away, and without pending actions. */
  readonly run: SavedRun;
  /** What became of the hidden passwords. Undefined for the start of an existing challenge, which does not change. */
  readonly passwords?: RunWithStandIns;
}

/** Hidden passwords are replaced now, because attempts depend on those of the start, so no later export may change them. */
export function startAtPlayhead(run: Run, sessions: Sessions | undefined, messages: Messages): GoalStart {
  const passwords = replaceHiddenPasswords(exportToPlayhead(run, sessions, messages));
  const { challenge: _, ...saved } = passwords.run;
  const journal = saved.journal.filter(({ at }) => at < saved.end);
  return { run: { ...saved, journal, consoles: { tabs: [], front: 0 } }, journal, frame: run.frame(), passwords };
}

/** Undefined if the run has no challenge, or its trace does not cover that start. */
export function startOfChallenge(run: Run): GoalStart | undefined {
  const saved = challengeOfRun(run)?.run;
  if (saved === undefined || run.state().missing !== undefined) return undefined;
  return { run: saved, journal: saved.journal, frame: project(createFrameBuilder(run.recording()), saved.end - 1) };
}
