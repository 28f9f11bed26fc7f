/** Replays the submissions in this process or in child processes. The verdicts are the same. */
import type { ChildProcess } from 'node:child_process';
import { createContext, Script } from 'node:vm';
import {
  type Assignment,
  type AttemptTask,
  type Grader,
  type GradingTask,
  judgeAll,
  judgeSubmission,
  replayAttempt,
  type Submission,
  tooSlowVerdict,
  type Verdicts,
} from '../../assignments/index.ts';
import type { ChallengeVerdict } from '../../lessons/index.ts';
import { forkChildren, sendToParent, showProgress } from '../shared/childProcesses.ts';

export async function judgeInProcesses(
  assignment: Assignment,
  submissions: readonly Submission[],
  jobs: number,
): Promise<readonly Verdicts[]> {
  const children = jobs > 1 ? forkChildren('grade', jobs) : [];
  const graders: readonly Grader[] = jobs > 1 ? children.map(graderOf) : [async (task) => judgeInTime(task)];
  const verdicts: Verdicts[] = [];
  let done = 0;
  try {
    await judgeAll(assignment, submissions, graders, (index, judged) => {
      verdicts[index] = judged;
      showProgress(`replaying: ${++done} of ${submissions.length} `);
    });
  } finally {
    showProgress('');
    for (const child of children) child.kill();
  }
  return verdicts;
}

/** @param timeScale multiplies the limits of real time */
export function judgeInTime(task: GradingTask, timeScale = 1): Verdicts {
  return judgeSubmission(task, (attempt) => replayInTime(attempt, timeScale));
}

/** The timeout of a script is Node's only way to interrupt synchronous code. */
const CALL_NEXT = new Script('next()');
const context = createContext();

function replayInTime(attempt: AttemptTask, timeScale: number): ChallengeVerdict {
  const replay = replayAttempt(attempt);
  context.next = () => replay.next();
  const startMs = performance.now();
  let step = replay.next();
  try {
    while (step.done !== true) {
      const timeout = Math.max(1, Math.ceil(startMs + step.value * timeScale - performance.now()));
      step = CALL_NEXT.runInContext(context, { timeout });
    }
    return step.value;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error; // any error may have a code
    return tooSlowVerdict(attempt);
  }
}

function graderOf(child: ChildProcess): Grader {
  return (task) =>
    new Promise((resolve, reject) => {
      const onExit = (code: number | null) => reject(new Error(`a grading process ended with code ${code}`));
      child.once('exit', onExit);
      child.once('message', (verdicts) => {
        child.off('exit', onExit);
        resolve(verdicts as Verdicts); // from serveParent
      });
      child.send(task);
    });
}

/** Runs in a child process. */
export function serveParent(): void {
  process.on('message', (task) => sendToParent(judgeInTime(task as GradingTask))); // from graderOf
}
