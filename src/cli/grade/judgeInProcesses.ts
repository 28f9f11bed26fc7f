/** Replays the submissions in this process or in child processes. The verdicts are the same. */
import type { ChildProcess } from 'node:child_process';
import {
  type Assignment,
  type Grader,
  type GradingTask,
  judgeAll,
  judgeSubmission,
  type Submission,
  type Verdicts,
} from '../../assignments/index.ts';
import { forkChildren, sendToParent, showProgress } from '../shared/childProcesses.ts';

export async function judgeInProcesses(
  assignment: Assignment,
  submissions: readonly Submission[],
  jobs: number,
): Promise<readonly Verdicts[]> {
  const children = jobs > 1 ? forkChildren('grade', jobs) : [];
  const graders: readonly Grader[] = jobs > 1 ? children.map(graderOf) : [async (task) => judgeSubmission(task)];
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
  process.on('message', (task) => sendToParent(judgeSubmission(task as GradingTask))); // from graderOf
}
