/**
 * Decides where the output rests when the newest answer is taller than the console. `landmarksOf` chooses the lines that matter,
 * the scrollback marks them with `data-landmark`, and `restingTop` measures them.
 */
import { type SessionLine, wantsInput } from '../../../../console/index.ts';
import { isBlocked } from '../../../core/consoles/consolePanes.ts';
import type { ConsoleTab } from '../../../core/consoles/consoles.ts';
import { isErrorLine } from '../../../core/consoles/sessionLines.ts';
import { offsetIn } from '../../../core/rendering/endFollower.ts';
import { isHintLine } from './transcript.ts';

/** A command, the first line of its answer, its last error, and the last hint after that. */
export type Landmark = 'command' | 'answer' | 'error' | 'hint';

/** A long command scrolls out, unless it leaves room for this many lines of its answer. */
const MIN_ANSWER_LINES = 3;
/** A long queue leaves this share of the height to the output above it. */
const SHARE_ABOVE_QUEUE = 0.4;

/**
 * The landmarks of the newest command, by line number. There are none while the user types into it, or if it is a stream.
 *
 * @param submittedFrom the first command of the latest paste. If one of its commands has failed, that one gets the landmarks.
 */
export function landmarksOf(
  lines: readonly SessionLine[],
  tab: Pick<ConsoleTab, 'session' | 'begun'>,
  submittedFrom = Number.POSITIVE_INFINITY,
): ReadonlyMap<number, Landmark> {
  const landmarks = new Map<number, Landmark>();
  if (tab.begun !== '' || isBlocked(tab) || wantsInput(tab.session)) return landmarks;
  const subject = lines.find((line) => line.command >= submittedFrom && isErrorLine(line)) ?? lines.at(-1);
  const own = lines.filter(({ command }) => command === subject?.command);
  const answer = own.slice(own.findLastIndex(({ kind }) => kind === 'echo') + 1);
  if (answer.length === 0 || isStream(answer)) return landmarks;

  const mark = (landmark: Landmark, line: SessionLine | undefined) => line && landmarks.set(line.number, landmark);
  // Blank lines have the number of the command after them.
  const command = own.find((line) => line.kind !== 'echo' || line.text.trim() !== '');
  const error = answer.findLast(isErrorLine);
  const hint = error && answer.findLast((line) => line.number > error.number && isHintLine(line));
  mark('answer', answer[0]);
  mark('command', command);
  mark('error', error);
  mark('hint', hint);
  return landmarks;
}

/** The user has watched such output arrive, or has ended it with Ctrl-C, so the view must not jump back to its start. */
function isStream(answer: readonly SessionLine[]): boolean {
  const output = answer.filter(({ kind }) => kind === 'stdout');
  return output[0]?.at !== output.at(-1)?.at || answer.some(({ kind }) => kind === 'exit');
}

/** The furthest position to which the output scrolls by itself; px. */
export function restingTop(log: HTMLElement): number {
  // A table counts as one row, because its summary may hide the marked line.
  const find = (landmark: Landmark | 'queue' | 'offer') =>
    log.querySelector(`[data-landmark="${landmark}"]`)?.closest('[role="log"] > *') ?? null;
  const lineHeight = lineHeightOf(log);
  const lineCount = Math.floor(log.clientHeight / lineHeight);
  const queue = find('queue');
  const error = find('error');
  if (queue !== null && error === null) return offsetIn(log, queue) - Math.floor(lineCount * SHARE_ABOVE_QUEUE) * lineHeight;

  const command = find('command');
  if (command === null) return log.scrollHeight;
  const commandTop = offsetIn(log, command);
  if (error !== null) return Math.max(commandTop, topForError(log, error, find('hint') ?? find('offer') ?? error));
  const answerTop = offsetIn(log, find('answer') ?? command);
  const answerLineCount = Math.min(MIN_ANSWER_LINES, Math.ceil(lineCount / 3));
  const fits = Math.round((answerTop - commandTop) / lineHeight) <= lineCount - answerLineCount;
  return fits ? commandTop : answerTop - lineHeight;
}

/** Shows an error and its hint. If they do not both fit, the view starts at the error, or at a hint that corrects the command. */
function topForError(log: HTMLElement, error: Element, hint: Element): number {
  const first = hint.querySelector('[data-proposal]') === null ? error : hint;
  const hintBottom = offsetIn(log, hint) + hint.getBoundingClientRect().height;
  return Math.min(hintBottom - log.clientHeight, offsetIn(log, first));
}

export function lineHeightOf(log: HTMLElement): number {
  return Number.parseFloat(getComputedStyle(log).lineHeight);
}
