/** The types of a row of the article's companion, and the functions that the table is written with. */
import type { MarkText, ShownView } from '../../../../workers/index.ts';
import type { ExhibitId } from '../../../core/stores/overlay.ts';
import { type Subject, subjectOf } from '../../../core/views/subject.ts';

export interface Section {
  /** The article's heading, and its translation. */
  readonly title: MarkText;
  readonly rows: readonly TutorialRow[];
}

export interface TutorialRow {
  /** The number that is stored for this row, followed by those of the released rows that were merged into it. */
  readonly ids: readonly [number, ...number[]];
  /** The article's statement. It is the row's title. */
  readonly claim: MarkText;
  /** An action and the result to observe. It must hold on a phone too. */
  readonly task: MarkText;
  /** Describes the picture of a row that opens paused (`pausedAfterMs`). It stands in for the task until the run plays on. */
  readonly whilePaused?: MarkText;
  /** Corrects or qualifies the claim. */
  readonly correction?: MarkText;
  readonly opens: RowTarget;
  /** The id of a lesson that goes deeper. */
  readonly related?: string;
}

/** A prepared cluster led by n1, the user's actions in it, and where their result appears. */
export interface RowTarget {
  /** The id of a built-in scene, which opens paused instead of a prepared cluster. */
  readonly scene?: string;
  /** Fields of a run file's scenario (docs/formats.md). Default: three members. */
  readonly scenario?: { readonly members?: number } & Readonly<Record<string, unknown>>;
  /** Keys written beforehand, in this order. */
  readonly puts?: readonly (readonly [key: string, value: string])[];
  /** A journal entry of a run file, without its time. It follows the puts. */
  readonly fault?: Readonly<Record<string, unknown>>;
  /** Opens paused, this many ms after the last put or the fault. */
  readonly pausedAfterMs?: number;
  /** The second console watches this prefix already. */
  readonly watches?: string;
  /** `<ID>` stands for the lease that was granted last. */
  readonly commands?: readonly string[];
  /** The result is what the commands print. */
  readonly readsOutput?: boolean;
  readonly show?: ShownView;
  /** The result is in the Raft log. */
  readonly showsLog?: boolean;
  /** The result is in the table of data, below the log. */
  readonly showsData?: boolean;
  /** Plays at real speed, not at the automatic one. */
  readonly isRealTime?: boolean;
  /** The dialog that the row's button opens. */
  readonly exhibit?: ExhibitId;
}

export function subjectOfRow({ showsLog, showsData, readsOutput, show }: RowTarget): Subject | undefined {
  if (showsData) return { region: 'stage', member: undefined, needsLog: true, needsData: true, show };
  return subjectOf({ of: showsLog ? 'log' : readsOutput ? 'console' : 'stage', show });
}

export function section(english: string, chinese: string, rows: readonly TutorialRow[]): Section {
  return { title: bilingual(english, chinese), rows };
}

export function bilingual(en: string, zh: string): MarkText {
  return { en, zh };
}

export const NAME = [['name', 'etcd']] as const;

export const N3_ISOLATED = { cut: '3-1,2', cause: 'isolate:3' } as const;

/** The log starts empty, so that it holds little but the row's own entries. */
export const LEAN = { boot: 'lean' } as const;
