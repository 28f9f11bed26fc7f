/**
 * Reports the programs and queued commands that a stored session cannot resume. The user has not interrupted them, so no ^C is
 * shown.
 */
import { queuedCommands } from './queuedCommands.ts';
import { stepSession } from './sessionReducer.ts';
import type { SessionLine, SessionState } from './sessionState.ts';

/** The shell's notice of a job's start, which has its pid, or of its end. See `src/shell/session/jobs.ts`. */
const JOB_NOTICE = /^\[(\d+)\](?:( \d+$)|[+\- ] {2}(?!Running|Stopped))/;

/** Ends the running command, which keeps its output, and discards the queue. @param at virtual µs */
export function endRunningCommand(state: SessionState, at: number): SessionState {
  if (state.running === undefined) return state;
  const hint = { code: 'endedByPage', line: state.running.line } as const;
  // With a queue, the exit would start the next command.
  const reported = stepSession({ ...state, queue: [] }, { type: 'hint', hint, at }).state;
  const ended = stepSession(reported, { type: 'exited', exit: { code: undefined, signal: 'SIGKILL' }, at }).state;
  return discardQueue({ ...ended, queue: state.queue }, at);
}

/** Empties the queue, and names its commands in a hint at the time `at` (virtual µs). */
export function discardQueue(session: SessionState, at: number): SessionState {
  const commands = queuedCommands(session.queue);
  const emptied = { ...session, queue: [] };
  if (commands.length === 0) return emptied;
  return stepSession(emptied, { type: 'hint', hint: { code: 'notRun', commands }, isBackground: true, at }).state;
}

/** The command line that an `endedByPage` hint names. Undefined for any other line. */
export function endedLineOf(line: SessionLine): string | undefined {
  return line.kind === 'hint' && line.hint.code === 'endedByPage' ? line.hint.line : undefined;
}

/** The typed lines whose background jobs were running at the end of this scrollback. */
export function linesOfRunningJobs(lines: readonly SessionLine[]): readonly string[] {
  const jobs = new Map<string, string>();
  let typed = '';
  for (const line of lines) {
    if (line.kind === 'echo') typed = line.text;
    const ended = endedLineOf(line);
    if (ended !== undefined) deleteValue(jobs, ended);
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
