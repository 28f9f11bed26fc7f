/** Converts a run to the format of files and links, either up to the playhead or whole. */
import { commandAt, isLogOrProgressLine, isUnknownOutcomeHint, settledIndexOf, withSettledIndex } from '../../../console/index.ts';
import { formatHint, type Messages } from '../../../i18n/index.ts';
import type { Run, SavedConsoleTab, SavedRun } from '../../../workers/index.ts';
import { withReopened } from '../../core/consoles/closedSessions.ts';
import type { ConsoleTab, Sessions } from '../../core/consoles/consoles.ts';
import type { SerializedRun } from '../../core/stores/serializedRun.ts';
import { exportLines, type HintFormatter, MAX_COMMAND_CALLS, newestLines } from './consoleLines.ts';

/** Limits of the run format (`src/runs/`). */
const MAX_TABS = 50;
const MAX_LINES = 10_000;
/** Scrollback is limited in lines only, so its text could exceed what a page can read back. */
const FILE_BUDGET = { lines: MAX_TABS * MAX_LINES, characters: 5_000_000, width: 1_000_000 };

/**
 * At the live edge this includes pending actions. In the past the run ends at the playhead, so that the recipient can act there.
 *
 * @param messages the language in which console hints are stored
 */
export function exportToPlayhead(run: Run, sessions: Sessions | undefined, messages: Messages): SavedRun {
  const end = endAtPlayhead(run);
  return exportUpTo(end, end, dataOf(run), sessions, hintFormatterOf(run, messages));
}

/** Like {@link exportToPlayhead}, without the consoles. */
export function exportActionsToPlayhead(run: Run): SavedRun {
  const end = endAtPlayhead(run);
  return exportUpTo(end, end, dataOf(run), undefined, () => '');
}

/** The frame at the playhead includes the events at that instant. */
function endAtPlayhead(run: Run): number {
  return run.state().atLive ? run.live() : Math.min(run.live(), run.playhead() + 1);
}

/** The whole run, which opens at the current playhead. @param messages see {@link exportToPlayhead} */
export function exportWholeRun(run: Run, sessions: Sessions | undefined, messages: Messages): SavedRun {
  return exportUpTo(run.live(), run.playhead(), dataOf(run), sessions, hintFormatterOf(run, messages));
}

/** Like {@link exportWholeRun}, for a run that is not running. */
export function exportSerializedRun(stored: SerializedRun, messages: Messages): SavedRun {
  const { scenario, journal, undone, live, playhead, isPlaying, about, sessions } = stored;
  return exportUpTo(live, playhead, { scenario, journal, undone, live, isPlaying, about }, sessions, (hint, corrections) =>
    formatHint(messages, hint, corrections),
  );
}

type RunData = Pick<SerializedRun, 'scenario' | 'journal' | 'undone' | 'live' | 'isPlaying' | 'about'>;

function dataOf(run: Run): RunData {
  const { playing, annotations } = run.state();
  return {
    scenario: run.scenario,
    journal: run.journal(),
    undone: run.pendingActions(),
    live: run.live(),
    isPlaying: playing,
    about: annotations,
  };
}

/** Formats hints with the outcomes that the run knows by now. */
function hintFormatterOf(run: Run, messages: Messages): HintFormatter {
  const frame = run.frame();
  return (hint, corrections) =>
    formatHint(messages, isUnknownOutcomeHint(hint) ? withSettledIndex(hint, settledIndexOf(frame, hint)) : hint, corrections);
}

/** @param at the time at which it opens */
function exportUpTo(
  end: number,
  at: number,
  run: RunData,
  sessions: Sessions | undefined,
  formatHintText: HintFormatter,
): SavedRun {
  const executed = run.journal.filter(({ at }) => at < end);
  const pending = (end >= run.live ? run.undone : []).map((action, i) => ({ at: end, order: executed.length + i, action }));
  const journal = [...executed, ...pending];
  const calls = new Set(journal.map(({ action }) => (action.type === 'call' ? action.call : 0)));
  const tabs = sessions === undefined ? [] : withReopened(sessions, end, run.live).tabs.slice(-MAX_TABS);
  const until = end >= run.live ? Number.POSITIVE_INFINITY : end - 1;
  const exportedTabs = tabs.map((tab) => exportTab(tab, { end, until, calls, formatHintText }));
  return {
    title: run.about.title,
    scenario: run.scenario,
    journal,
    end,
    place: { at, isPlaying: run.isPlaying },
    consoles: {
      tabs: newestLines(exportedTabs, FILE_BUDGET),
      front: Math.max(
        0,
        tabs.findIndex(({ client }) => client === sessions?.active),
      ),
      ...(sessions?.open === true ? { isOpen: true } : {}),
    },
    // In the past, an annotation at `end` may be about an action that is left out.
    marks: run.about.marks.filter(({ at }) => at <= Math.min(end, until)),
    digests: [],
    ...(run.about.challenge && { challenge: run.about.challenge }),
    ...(run.about.clients && { clients: run.about.clients }),
  };
}

/** Command history per console in a link. A file has all of it. */
const LINES_IN_LINK = 20;
/** Scrollback in a link: enough for a failed command, its hint and a few lines before it. */
const LINK_BUDGET = { lines: 12, characters: 1_000, width: 300 };

/** Trims history and scrollback, so that the link fits a QR code that a whole classroom can scan. */
export function trimForLink({ consoles, ...run }: SavedRun, budget = LINK_BUDGET): SavedRun {
  const tabs = consoles.tabs.map((tab) => ({
    ...tab,
    history: tab.history.slice(-LINES_IN_LINK),
    // The client's own log lines are longer than all other output.
    lines: tab.lines.filter((line) => !('err' in line && isLogOrProgressLine(line.err))),
  }));
  return { ...run, consoles: { ...consoles, tabs: newestLines(tabs, budget) } };
}

/** How much of a run is exported. */
interface TabExportOptions {
  readonly end: number;
  /** Lines after this time are dropped. */
  readonly until: number;
  /** The calls made before `end`. */
  readonly calls: ReadonlySet<number>;
  readonly formatHintText: HintFormatter;
}

function exportTab(tab: ConsoleTab, { end, until, calls: known, formatHintText }: TabExportOptions): SavedConsoleTab {
  const { client, member, session } = tab;
  const inProgress = commandAt(session, end);
  const calls = inProgress?.calls.filter((call) => known.has(call)) ?? [];
  const tooLong = calls.length > MAX_COMMAND_CALLS ? inProgress : undefined;
  const resumedCommand = calls.length === 0 || tooLong ? undefined : inProgress;
  const notice = tooLong
    ? [{ at: Math.min(end, until), hint: formatHintText({ code: 'endedByPage', line: tooLong.line }, []) }]
    : [];
  return {
    client,
    member,
    history: session.history.slice(-MAX_LINES),
    lines: [...exportLines(tab, until, resumedCommand?.command, formatHintText), ...notice],
    ...(resumedCommand === undefined ? {} : { running: { line: resumedCommand.line, calls } }),
  };
}
