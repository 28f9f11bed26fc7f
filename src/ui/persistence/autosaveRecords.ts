/** The records that autosave writes for a tab's run. */

import type { Checkpoint, JournalEntry, Scenario } from '../../workers/index.ts';
import type { ClosedSession } from '../core/consoles/consoleState.ts';
import type { ConsoleTab, Sessions } from '../core/consoles/consoles.ts';
import type { AwaitingInput } from '../core/stores/branches.ts';
import type { RunInfo } from '../core/stores/recentRuns.ts';
import type { SerializedRun } from '../core/stores/serializedRun.ts';
import type { StoredDigests } from './digestSampler.ts';
import { arrayOf, integer, number, object, objectOf, optional, type Parser, string } from './parsers.ts';
import type { ActivityFlags } from './storedActivity.ts';

/** Links a tab's run to the recent runs. */
export interface TabHistory {
  readonly info: RunInfo & ActivityFlags;
  /** Of the recent runs that left the tab. */
  readonly keys: readonly string[];
  /** Missing in records of release 0.3.0 and earlier. `historyOf` validates it. */
  readonly activity?: unknown;
}

/** The small, frequently changing part of a stored run. */
export interface TabRecord
  extends Pick<
    SerializedRun,
    'live' | 'playhead' | 'isPlaying' | 'isBetweenSteps' | 'undone' | 'origins' | 'userState' | 'examples' | 'about'
  > {
  readonly tab: string;
  /** ms since 1970. */
  readonly savedAt: number;
  /** Of {@link Run.hasActed}. */
  readonly hasActed?: boolean;
  /** Missing in records of release 7237d82 and earlier. */
  readonly history?: TabHistory;
  /** The tab was found closed and its run was added to the recent runs. The tab's next write clears this. */
  readonly isArchived?: boolean;
  /** Missing until the first digests have been computed. */
  readonly meant?: StoredDigests | undefined;
  /** Missing in records of release 0.12.0 and earlier. */
  readonly awaiting?: readonly AwaitingInput[];
  /** Undefined: the console had not loaded yet. */
  readonly sessions: SessionIndex | undefined;
}

/** The sessions themselves are separate records. */
interface SessionIndex extends Omit<Sessions, 'tabs' | 'closed'> {
  /** Client numbers of the open sessions, in order. */
  readonly clients: readonly number[];
  /** Missing in records of release 0.12.0 and earlier. */
  readonly closings?: readonly Pick<ClosedSession, 'client' | 'closedAt'>[];
}

/** The changes to a tab's run since the last write. */
export interface AutosaveDelta {
  readonly place: TabRecord;
  /** Set for a run's first write, which deletes the records of the tab's previous run. */
  readonly scenario?: Scenario;
  /** `news` holds the journal entries from this index on. */
  readonly first: number;
  readonly news: readonly JournalEntry[];
  readonly tabs: readonly ConsoleTab[];
  /** Omitted: unchanged. */
  readonly checkpoint?: Checkpoint | undefined;
  /** Scheduled journal entries, some of which may have run since. Omitted: unchanged. */
  readonly plan?: readonly JournalEntry[];
}

/** Checks the outline of a delta from the unload buffer. Its contents are trusted, like those of the database. */
export const parseDelta = objectOf({
  place: objectOf({ tab: string, savedAt: number, examples: object }),
  scenario: optional(object),
  first: integer,
  news: arrayOf(object),
  tabs: arrayOf(object),
}) as Parser<unknown> as Parser<AutosaveDelta>;
