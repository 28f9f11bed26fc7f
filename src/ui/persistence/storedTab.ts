/** The one record of what a tab is doing. Its run, with that run's activity, is in the autosave database. */
import type { AnnotationDraft } from '../core/run/annotationDraft.ts';
import { EXHIBITS, type OverlayProps } from '../core/stores/overlay.ts';
import type { Tab } from '../core/tabStore.ts';
import { arrayOf, boolean, integer, mapValues, number, object, objectOf, oneOf, optional, recordOf, string } from './parsers.ts';
import { ANNOTATION_DRAFT, parseLessonPosition, WEB_STORAGE } from './storage.ts';
import { attempt } from './storedRecord.ts';
import { parseView, serializeView } from './storedView.ts';

const plainDialog = optional(object);

/** The dialogs in which the user works or reads, and their props. The others only offer a choice, as a menu does. */
const DIALOGS = {
  practice: plainDialog,
  logEditor: plainDialog,
  lab: plainDialog,
  assignments: plainDialog,
  assignmentTasks: plainDialog,
  exhibit: optional(objectOf({ exhibit: oneOf(EXHIBITS) })),
};

export const KEPT_DIALOGS = Object.keys(DIALOGS) as readonly (keyof typeof DIALOGS)[]; // the keys of that literal

const parseScreen = objectOf({
  /** The `RunInfo.id` of the run that it shows. */
  runId: string,
  view: parseView,
  /** These fields of `PageState`. */
  page: objectOf({
    showsControls: boolean,
    showsProgress: boolean,
    showsDepartures: boolean,
    showsAllRules: boolean,
    isPracticePaused: boolean,
    isWelcomeOpen: boolean,
  }),
  /** The answers chosen for each of the run's marks. */
  answers: arrayOf(arrayOf(integer)),
  stageTool: objectOf({ mode: oneOf(['none', 'cut']), showsMoveButtons: boolean }),
  isTxnFormOpen: boolean,
  isChallengeRevealed: boolean,
  /** Of `RunState`. */
  playsOnAction: boolean,
});

export type StoredScreen = ReturnType<typeof parseScreen>;

const parseNote = objectOf({ draft: optional(objectOf(ANNOTATION_DRAFT)), markIndex: number });
const parseEditor = objectOf({ draftId: optional(string), lessonId: optional(string), cursor: optional(integer) });

export interface StoredTab extends Partial<Tab> {
  /** The path and the query string. Others mean that the user has opened another page in the tab, such as a homework file. */
  readonly address?: string | undefined;
  /** The note in the editor: its changed texts, and the index of the one that it replaces (-1: none). */
  readonly note?: { readonly draft?: AnnotationDraft | undefined; readonly markIndex: number } | undefined;
  readonly lessonEditor?: OverlayProps['lessonEditor'] | undefined;
  readonly dialogs?: Partial<Pick<OverlayProps, keyof typeof DIALOGS>>;
  /** See `core/keptState.ts`. */
  readonly kept?: Readonly<Record<string, unknown>>;
  readonly screen?: StoredScreen | undefined;
}

const parseWork = objectOf({
  address: string,
  lesson: optional(parseLessonPosition),
  assignment: optional(string),
  note: optional(parseNote),
  lessonEditor: optional(parseEditor),
  dialogs: optional(objectOf(DIALOGS)),
  kept: optional(object),
});

/** A view that cannot be read does not cost the user their work. */
function parseTab(json: unknown): StoredTab {
  const { leftViews, screen } = object(json);
  return {
    ...parseWork(json),
    leftViews: attempt(() => recordOf(parseView)(leftViews)) ?? {},
    screen: attempt(() => parseScreen(screen)),
  };
}

const record = WEB_STORAGE.tabState.open<StoredTab>(parseTab, {
  serialize: ({ leftViews, screen, ...others }) => ({
    ...others,
    leftViews: leftViews && mapValues(leftViews, serializeView),
    screen: screen && { ...screen, view: serializeView(screen.view) },
  }),
});

const { legacyLesson, legacyAssignment } = WEB_STORAGE;
const legacyNote = WEB_STORAGE.legacyNote.open(parseNote);
const legacyEditor = WEB_STORAGE.legacyEditor.open(objectOf({ draftId: string, cursor: integer }));

/** Release 0.12.0 and earlier used a key for each part. Writing removes those keys, so any that exist are the newer. */
export function readTab(): StoredTab {
  const lesson = legacyLesson.read();
  const parts = { lesson, assignment: legacyAssignment.read(), note: legacyNote.read(), lessonEditor: legacyEditor.read() };
  const isLegacy = Object.values(parts).some((part) => part !== undefined);
  const address = lesson?.search === undefined ? undefined : window.location.pathname + lesson.search;
  return isLegacy ? { ...parts, address } : (record.read() ?? {});
}

export function writeTab(tab: StoredTab & { readonly address: string }): void {
  if (!record.write(tab)) return;
  for (const key of [legacyLesson, legacyAssignment, legacyNote, legacyEditor]) key.write(undefined);
}
