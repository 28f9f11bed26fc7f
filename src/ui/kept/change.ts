/** What is written down of a tab's run, as data. */
import type { About, Action, Checkpoint, Examples, JournalEntry, Scenario } from '../../workers/index.ts';
import type { ConsoleTab } from '../stores/consoles.ts';
import type { RunInfo } from '../stores/recent.ts';
import type { Meant } from './meant.ts';

/** Links a tab's run to the recent runs. */
export interface TabHistory {
  readonly info: RunInfo;
  /** Of the recent runs that left the tab. */
  readonly keys: readonly string[];
}

/** What is small, and changes all the time. */
export interface Place {
  readonly tab: string;
  /** ms since 1970. */
  readonly savedAt: number;
  readonly live: number;
  readonly playhead: number;
  readonly isPlaying: boolean;
  readonly undone: readonly Action[];
  readonly examples: Examples;
  /** Of {@link Run.hasActed}. */
  readonly hasActed?: boolean;
  readonly about: About;
  /** Missing in records of release 7237d82 and earlier. */
  readonly history?: TabHistory;
  /** The tab was found closed and its run was added to the recent runs. The tab's next write clears this. */
  readonly isArchived?: boolean;
  /** Left out: nobody has looked yet. */
  readonly meant?: Meant | undefined;
  /** Clients of the console's sessions in their order; undefined: there were no consoles yet. */
  readonly sessions: { readonly clients: readonly number[]; readonly active: number; readonly open: boolean } | undefined;
}

/** What has changed of a tab's run since the last time. */
export interface Change {
  readonly place: Place;
  /** Of a run that is new to the shelf: what was there of another goes. */
  readonly scenario?: Scenario;
  /** Entries from the one with this number on. */
  readonly first: number;
  readonly news: readonly JournalEntry[];
  readonly tabs: readonly ConsoleTab[];
  /** The run in its middle, by this engine; left out: as it was. */
  readonly checkpoint?: Checkpoint | undefined;
  /** What is planned, of which some may have happened since; left out: as it was. */
  readonly plan?: readonly JournalEntry[];
}
