/** Converts console scrollback to and from the format of run files and links. */
import { utf8Encode } from '../../../base/index.ts';
import { correctedLines, type FinishedCommand, type Hint, type SessionLine, type SessionState } from '../../../console/index.ts';
import type { KeptLine, SavedConsoleTab } from '../../../workers/index.ts';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';
import { linesReadByCommands, memberAtLine, typedLineOf } from '../../core/consoles/sessionLines.ts';

/** Limits for the lines of all consoles together. */
interface LineBudget {
  readonly lines: number;
  readonly characters: number;
  /** Maximum characters per line. */
  readonly width: number;
}

export type HintFormatter = (hint: Hint, corrections: readonly string[]) => string;

/** The run format's limit on calls per command (`src/runs/`). A file or a link cannot resume a command with more. */
export const MAX_COMMAND_CALLS = 1_000;

/**
 * @param until later lines are dropped, virtual µs
 * @param resumedCommand the number of a command that will be resumed, and so prints its lines again
 */
export function exportLines(
  tab: ConsoleTab,
  until: number,
  resumedCommand: number | undefined,
  format: HintFormatter,
): readonly KeptLine[] {
  const { lines, finished } = tab.session;
  const read = linesReadByCommands(lines);
  const ends = new Map(finished.map((command) => [command.command, command]));
  return lines.flatMap((line): KeptLine | readonly [] => {
    const { at } = line;
    if (at > until || line.command === resumedCommand) return [];
    switch (line.kind) {
      case 'echo': {
        if (read.has(line.number)) return { at, read: line.text };
        const end = line.text.trim() === '' ? undefined : ends.get(line.command);
        const member = memberAtLine(tab, line.number);
        const typed = { at, typed: line.text, ...(member === tab.member ? {} : { member }) };
        return end === undefined || end.until > until ? { ...typed, exit: 0, calls: [] } : { ...typed, ...endOf(end) };
      }
      case 'stdout':
        return { at, out: line.text, ...(line.revision === undefined ? {} : { revision: line.revision }) };
      case 'stderr':
        return { at, err: line.text };
      case 'hint':
        return { at, hint: format(line.hint, correctedLines(typedLineOf(lines, line.command), line.hint)) };
      case 'said':
        return { at, hint: line.text };
      default:
        return []; // the exit status is stored with the typed line
    }
  });
}

function endOf({ until, exit, calls }: FinishedCommand) {
  const exitStatus = exit.signal === undefined ? { exit: exit.code & 255 } : { exit: 0, signal: exit.signal };
  return { until, ...exitStatus, calls: calls.slice(-MAX_COMMAND_CALLS) };
}

type Scrollback = Pick<SessionState, 'lines' | 'nextLine' | 'finished' | 'nextCommand'> & Pick<ConsoleTab, 'asked'>;

/** @param member the member that the console is connected to now */
export function importLines(storedLines: readonly KeptLine[], member: number): Scrollback {
  const lines: SessionLine[] = [];
  const finished: FinishedCommand[] = [];
  const asked = [{ fromLine: 0, member }];
  let command = 0;
  const base = (at: number) => ({ number: lines.length + 1, command, at });
  /** Adds the exit line of the previous command if it failed. */
  const end = () => {
    const last = finished.at(-1);
    if (last?.command === command && last.exit.code !== 0) lines.push({ ...base(last.until), kind: 'exit', exit: last.exit });
  };
  for (const line of storedLines) {
    const { at } = line;
    if ('typed' in line) {
      end();
      command++;
      asked.push({ fromLine: lines.length + 1, member: line.member ?? member });
      lines.push({ ...base(at), kind: 'echo', text: line.typed });
      const { until, signal, exit: code, calls } = line;
      const exit = signal === undefined ? { code, signal } : { code: undefined, signal };
      if (until !== undefined) finished.push({ command, line: line.typed, since: at, until, exit, calls });
    } else if ('read' in line) lines.push({ ...base(at), kind: 'echo', text: line.read });
    else if ('hint' in line) lines.push({ ...base(at), kind: 'said', text: line.hint });
    else if ('err' in line) lines.push({ ...base(at), kind: 'stderr', ...printed(line.err) });
    else lines.push({ ...base(at), kind: 'stdout', ...printed(line.out), ...revisionOf(line) });
  }
  end();
  asked.push({ fromLine: lines.length + 1, member });
  return { lines, nextLine: lines.length + 1, finished, nextCommand: command + 1, asked };
}

function printed(text: string) {
  return { text, data: utf8Encode(text), open: false };
}

function revisionOf({ revision }: { readonly revision?: number | undefined }) {
  return revision === undefined ? {} : { revision };
}

/** Keeps the newest lines of all consoles that fit the budget, and truncates overlong lines. */
export function newestLines(tabs: readonly SavedConsoleTab[], budget: LineBudget): readonly SavedConsoleTab[] {
  // Reversed, so that among lines with the same time the later one counts as newer.
  const all = tabs.flatMap(({ lines }) => lines).reverse();
  const storedLines = new Map<KeptLine, KeptLine>();
  let { characters } = budget;
  for (const line of all.sort((a, b) => b.at - a.at).slice(0, budget.lines)) {
    const short = truncate(line, budget.width);
    characters -= textOf(short).length;
    if (characters < 0) break;
    storedLines.set(line, short);
  }
  return tabs.map((tab) => ({ ...tab, lines: tab.lines.flatMap((line) => storedLines.get(line) ?? []) }));
}

function textOf(line: KeptLine): string {
  if ('typed' in line) return line.typed;
  if ('read' in line) return line.read;
  if ('hint' in line) return line.hint;
  return 'err' in line ? line.err : line.out;
}

function truncate(line: KeptLine, maxLength: number): KeptLine {
  const text = textOf(line);
  if (text.length <= maxLength) return line;
  const short = `${text.slice(0, maxLength)}…`;
  if ('typed' in line) return { ...line, typed: short };
  if ('read' in line) return { ...line, read: short };
  if ('hint' in line) return { ...line, hint: short };
  return 'err' in line ? { ...line, err: short } : { ...line, out: short };
}
