/** The run on the page as something to keep and to send: up to the moment that is shown, or all of it. */
import { commandAt, type Hint, isAside } from '../../console/index.ts';
import { ENGLISH, sayHint, type Words } from '../../i18n/index.ts';
import type { KeptRun, KeptTab, Run } from '../../workers/index.ts';
import type { ConsoleTab, Sessions } from '../stores/consoles.ts';
import { becameOf, isOpenHint, withBecame } from '../stores/informHint.ts';
import type { ShelvedRun } from '../stores/shelved.ts';
import { keptLines, MOST_CALLS, newestLines } from './lines.ts';

/** As many as the format has room for (`src/runs/`). */
const MOST_TABS = 50;
const MOST_LINES = 10_000;
/** Scrollbacks are bounded by themselves; what they say may be far more than a page could read again. */
const ROOM_IN_FILE = { lines: MOST_TABS * MOST_LINES, characters: 5_000_000, width: 1_000_000 };

/**
 * At live it has what waits for play as well. In the past it ends there: whoever opens it can act.
 *
 * @param words in which the hints of its consoles are kept
 */
export function momentOf(run: Run, sessions: Sessions | undefined, words: Words = ENGLISH): KeptRun {
  const { atLive } = run.state();
  // What happened at the playhead is in the picture.
  const end = atLive ? run.live() : Math.min(run.live(), run.playhead() + 1);
  return upTo(end, end, dataOf(run), sessions, hintsOf(run, words));
}

/** All of it: in the past it opens where somebody looks, with what came later still ahead. @param words as of {@link momentOf} */
export function wholeOf(run: Run, sessions: Sessions | undefined, words: Words = ENGLISH): KeptRun {
  return upTo(run.live(), run.playhead(), dataOf(run), sessions, hintsOf(run, words));
}

/** Like {@link wholeOf}, for a run that is not running. */
export function wholeOfShelved(shelved: ShelvedRun, words: Words): KeptRun {
  const { scenario, journal, undone, live, playhead, isPlaying, about, sessions } = shelved;
  return upTo(live, playhead, { scenario, journal, undone, live, isPlaying, about }, sessions, (hint) => sayHint(words, hint));
}

type RunData = Pick<ShelvedRun, 'scenario' | 'journal' | 'undone' | 'live' | 'isPlaying' | 'about'>;

function dataOf(run: Run): RunData {
  const { playing, about } = run.state();
  return { scenario: run.scenario, journal: run.journal(), undone: run.undone(), live: run.live(), isPlaying: playing, about };
}

/** Formats hints with the outcomes that the run knows by now. */
function hintsOf(run: Run, words: Words): (hint: Hint) => string {
  const frame = run.frame();
  return (hint) => sayHint(words, isOpenHint(hint) ? withBecame(hint, becameOf(frame, hint)) : hint);
}

/** @param at where it opens */
function upTo(end: number, at: number, run: RunData, sessions: Sessions | undefined, say: (hint: Hint) => string): KeptRun {
  const happened = run.journal.filter(({ at }) => at < end);
  const undone = (end >= run.live ? run.undone : []).map((action, i) => ({ at: end, order: happened.length + i, action }));
  const journal = [...happened, ...undone];
  const calls = new Set(journal.map(({ action }) => (action.type === 'call' ? action.call : 0)));
  const tabs = (sessions?.tabs ?? []).slice(-MOST_TABS);
  const until = end >= run.live ? Number.POSITIVE_INFINITY : end - 1;
  const kept = tabs.map((tab) => keptTab(tab, { end, until, calls, say }));
  return {
    title: run.about.title,
    scenario: run.scenario,
    journal,
    end,
    place: { at, isPlaying: run.isPlaying },
    consoles: {
      tabs: newestLines(kept, ROOM_IN_FILE),
      front: Math.max(
        0,
        tabs.findIndex(({ client }) => client === sessions?.active),
      ),
      ...(sessions?.open === true ? { isOpen: true } : {}),
    },
    marks: run.about.marks.filter(({ at }) => at <= end),
    digests: [],
  };
}

/** Typed lines that a link has room for: all are in a file. */
const LINES_IN_LINK = 20;
/** And of what stands in the consoles: a command that failed, with what was said of it, and a few before it. */
const ROOM_IN_LINK = { lines: 12, characters: 1_000, width: 300 };

/** The same, as short as a code for a whole room should be. @param room for what stands in the consoles */
export function shortened({ consoles, ...run }: KeptRun, room = ROOM_IN_LINK): KeptRun {
  const tabs = consoles.tabs.map((tab) => ({
    ...tab,
    history: tab.history.slice(-LINES_IN_LINK),
    // What a client logs of itself is longer than all that people read.
    lines: tab.lines.filter((line) => !('err' in line && isAside(line.err))),
  }));
  return { ...run, consoles: { ...consoles, tabs: newestLines(tabs, room) } };
}

/** How far a run is kept. */
interface Extent {
  readonly end: number;
  /** The last moment of which lines are kept. */
  readonly until: number;
  /** All that were made by then. */
  readonly calls: ReadonlySet<number>;
  readonly say: (hint: Hint) => string;
}

function keptTab(tab: ConsoleTab, { end, until, calls: known, say }: Extent): KeptTab {
  const { client, member, session } = tab;
  const underWay = commandAt(session, end);
  const calls = underWay?.calls.filter((call) => known.has(call)) ?? [];
  const again = calls.length === 0 || calls.length > MOST_CALLS ? undefined : underWay;
  return {
    client,
    member,
    history: session.history.slice(-MOST_LINES),
    lines: keptLines(tab, until, again?.command, say),
    ...(again === undefined ? {} : { running: { line: again.line, calls } }),
  };
}
