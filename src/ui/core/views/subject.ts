/** The subject of a lesson step, a tutorial row or a caption: the part of the page that its text speaks of. Pure. */
import type { Mark, PicturePart, ShownView } from '../../../workers/index.ts';
import { isStoreDetails, type PanelId, type StoreDetailsId, type ViewId } from './viewIds.ts';

export type SubjectRegion = ViewId | PanelId | 'stage' | 'console' | 'changes';

export interface Subject {
  readonly region: SubjectRegion;
  /** The table of the Store that the text names. */
  readonly details?: StoreDetailsId;
  /** Ordinal of the member that is marked on the stage. */
  readonly member: number | undefined;
  /** The text also speaks of the Raft log, so a panel must not take its place. */
  readonly needsLog: boolean;
  /** The text speaks of every member's data, so the table stands below the log. */
  readonly needsData?: boolean;
  /** The view to open, with the member and the item to select in it. */
  readonly show: ShownView | undefined;
}

/** The view in `show` comes before a region in `of`. Undefined if there is neither. */
export function subjectOf({ of, show }: { readonly of?: Mark['of']; readonly show?: ShownView | undefined }): Subject | undefined {
  const topic = isMember(of) ? 'stage' : of;
  // The run format calls the list of changes `needed`.
  const name = show?.view ?? (topic === 'needed' ? ('changes' as const) : topic);
  if (name === undefined) return undefined;
  const place = isStoreDetails(name) ? { region: 'store' as const, details: name } : { region: name };
  return { ...place, member: isMember(of) ? Number(of.slice(1)) : undefined, needsLog: of === 'log', show };
}

function isMember(topic: Mark['of']): topic is Extract<Mark['of'], `n${number}`> {
  return /^n\d$/.test(topic ?? '');
}

/** The subject's region, unless that is the stage. */
export function viewOfSubject(subject: Subject | undefined): Exclude<SubjectRegion, 'stage'> | undefined {
  return subject?.region === 'stage' ? undefined : subject?.region;
}

/** The open row of the tutorial, which is lazy-loaded and publishes it. */
export interface RowView {
  readonly row: number;
  readonly subject: Subject | undefined;
  /** The row's task is done in a dialog, so a headline on the cluster would only distract from it. */
  readonly isAboutExhibit?: boolean;
}

/** The position of the lesson player, which is lazy-loaded and publishes it. */
export interface LessonView {
  /** Identifies the lesson and its current or last stop. */
  readonly key: string;
  /** `takenOver`: at the stop, with the controls. The first action there starts the `branch`. */
  readonly phase: 'stop' | 'playing' | 'takenOver' | 'branch' | 'challenge' | 'handedOver';
  readonly subject: Subject | undefined;
  /** The text of a stop is on screen, so its subject may be outlined. */
  readonly hasOutline?: boolean;
  /** The Store of an earlier stop stays on a desktop, with this member's data; 0 follows the leader. */
  readonly keptStoreMember?: number | undefined;
  /** The next stop's subject is the Store. */
  readonly isStoreNext: boolean;
  /**
   * In this scene the Store has at most this many lines, and some stop may draw clients. It is undefined if the Store needs the
   * full height.
   */
  readonly storeNeeds?: { readonly lines: number; readonly hasClients: boolean } | undefined;
  /** The Store leaves out a request from before this time, unless `show` names it. */
  readonly requestsFrom?: number;
  readonly parts: readonly PicturePart[];
  /** Every caption of the lesson fits a large type. */
  readonly hasShortCaptions: boolean;
  /** The stop has answers, their explanation or the ending. */
  readonly isLongStep: boolean;
}
