/** Reports the programs that a stored session cannot continue. Only their owner, the page, has ended them, so no ^C is shown. */
import { queuedCommands } from './queuedCommands.ts';
import { stepSession } from './sessionReducer.ts';
import type { SessionLine, SessionState } from './sessionState.ts';

/** The shell's notice of a job's start, which has its pid, or of its end. See `src/shell/session/jobs.ts`. */
const JOB_NOTICE = /^\[(\d+)\](?:( \d+$)|[+\- ] {2}(?!Running|Stopped))/;

/** Ends the running command, which keeps its output, and discards the queue. @param at virtual µs */
export function endRunningCommand(state: SessionState, at: number): SessionState {
  if (state.running === undefined) return state;
  const commands = queuedCommands(state.queue);
  const hint = { code: 'endedByPage', line: state.running.line } as const;
  let next = stepSession({ ...state, queue: [] }, { type: 'hint', hint, at }).state;
  next = stepSession(next, { type: 'exited', exit: { code: undefined, signal: 'SIGKILL' }, at }).state;
  if (commands.length === 0) return next;
  return stepSession(next, { type: 'hint', hint: { code: 'notRun', commands }, isBackground: true, at }).state;
}

/** The typed lines whose background jobs were running at the end of this scrollback. */
export function linesOfRunningJobs(lines: readonly SessionLine[]): readonly string[] {
  const jobs = new Map<string, string>();
  let typed = '';
  for (const line of lines) {
    if (line.kind === 'echo') typed = line.text;
    if (line.kind === 'hint' && line.hint.code === 'endedByPage') deleteValue(jobs, line.hint.line);
    // Lines that were carried over from another run have no time.
    if (line.kind !== 'stderr' || line.at === 0) continue;
    const [, job, pid] = JOB_NOTICE.exec(line.text) ?? [];
    if (job === undefined) continue;
    if (pid === undefined) jobs.delete(job);
    else jobs.set(job, typed);
  }
  return [...new Set(jobs.values())];
}

function deleteValue(map: Map<string, string>, value: string): void {
  for (const [key, each] of map) if (each === value) map.delete(key);
}
