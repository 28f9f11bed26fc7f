/** The overlay store: which dialogs and banners are open, and their props. src/ui/app/overlayTable.tsx has their components. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { DocumentError, OwnLesson } from '../../../assignments/index.ts';
import type { Result } from '../../../base/index.ts';
import type { Violation } from '../../../view/index.ts';
import type { RunReadError, SnapshotReadError, SnapshotSummary } from '../../../workers/index.ts';
import type { ComparedRun, SameActions } from './branches.ts';

/**
 * Every overlay. A dialog that a button or menu opens is exclusive: opening it closes the other exclusive ones. An independent
 * overlay, such as a banner or an error, closes nothing and stays open.
 */
const OVERLAY_KINDS = {
  share: 'exclusive',
  shareLesson: 'exclusive',
  replaceLesson: 'exclusive',
  openRun: 'exclusive',
  savedRuns: 'exclusive',
  catalog: 'exclusive',
  imageExport: 'exclusive',
  goCode: 'exclusive',
  workload: 'exclusive',
  chaos: 'exclusive',
  lab: 'exclusive',
  logEditor: 'exclusive',
  practice: 'exclusive',
  exhibit: 'exclusive',
  grading: 'exclusive',
  goal: 'exclusive',
  assignments: 'exclusive',
  assignmentTasks: 'exclusive',
  startClass: 'exclusive',
  clusterSettings: 'exclusive',
  help: 'exclusive',
  palette: 'exclusive',
  replayProgress: 'independent',
  unsavedWork: 'independent',
  assignmentError: 'independent',
  externalClientsBar: 'independent',
  projector: 'independent',
  lessonEditor: 'independent',
  compare: 'independent',
  openError: 'independent',
  unknownLink: 'independent',
  restore: 'independent',
} satisfies Record<string, 'exclusive' | 'independent'>;

export type OverlayId = keyof typeof OVERLAY_KINDS;

const EXCLUSIVE_IDS = Object.entries(OVERLAY_KINDS).flatMap(([id, kind]) => (kind === 'exclusive' ? id : []));

/** The sections of Help that the palette opens. */
export const HELP_SECTIONS = ['legend', 'controls', 'keys', 'glossary'] as const;
export type HelpSection = (typeof HELP_SECTIONS)[number];

export const EXHIBITS = ['lostWrites', 'majorities', 'protocols', 'transaction', 'goProgram'] as const;
export type ExhibitId = (typeof EXHIBITS)[number];

interface OverlaysWithProps {
  readonly catalog: { readonly initialTab?: 'article' | 'practice' | 'mine' };
  readonly exhibit: { readonly exhibit: ExhibitId };
  /** Opens scrolled to this section. */
  readonly help: { readonly section?: HelpSection };
  /** `query` is the text of its search field. */
  readonly palette: { readonly query: string };
  readonly shareLesson: { readonly lesson: OwnLesson; readonly hasErrors?: boolean };
  readonly replaceLesson: { readonly title: string; readonly fileName: string; readonly hasDraft: boolean; onReplace(): void };
  /** Opens this draft, or the draft of this lesson if it has one; otherwise it offers the ways to start. */
  readonly lessonEditor: {
    readonly draftId?: string;
    readonly lessonId?: string | undefined;
    readonly cursor?: number;
    readonly remarks?: readonly string[];
  };
  readonly unknownLink: ContentLink;
  /** `sameActions`: the second run replays the actions of the first under other settings. `violation`: under all rules. */
  readonly compare: {
    readonly pair: readonly [ComparedRun, ComparedRun];
    readonly sameActions?: SameActions;
    readonly violation?: Violation;
  };
  /** A run link or file could not be opened. `name` is the file's name; '' for a link. */
  readonly openError: { readonly name: string; readonly error: RunReadError | UnreadableFile };
  readonly assignmentError: { readonly error: DocumentError };
  readonly restore: { readonly file: SnapshotFile };
}

type OverlayWithoutProps = Exclude<OverlayId, keyof OverlaysWithProps>;

/** The props of each overlay's component. */
export interface OverlayProps extends OverlaysWithProps, Readonly<Record<OverlayWithoutProps, object>> {}

/** The lesson, scene or lab run that a URL names, with its id as given. */
export interface ContentLink {
  readonly kind: 'lesson' | 'drill' | 'scene' | 'lab';
  readonly id: string;
}

/** The browser could not read a file. */
interface UnreadableFile {
  readonly code: 'unreadable';
  readonly message: string;
}

export type SnapshotOpenError = SnapshotReadError | UnreadableFile;

export interface SnapshotFile {
  readonly name: string;
  /** Bytes. */
  readonly size: number;
  /** The `--bump-revision` of the command that restored it; otherwise '0'. */
  readonly bump: string;
  /** Its `--initial-cluster`, if it had one. */
  readonly initialCluster?: string | undefined;
  readonly outcome: Result<SnapshotSummary, SnapshotOpenError>;
}

export interface OverlayState {
  readonly opened: Partial<OverlayProps>;
  open(id: OverlayWithoutProps | 'catalog' | 'help'): void;
  /** Replaces the props if the overlay is open already. */
  open<Id extends OverlayId>(id: Id, props: OverlayProps[Id]): void;
  close(id: OverlayId): void;
}

export type OverlayStore = StoreApi<OverlayState>;

export function createOverlayStore(): OverlayStore {
  return createStore<OverlayState>()((set, get) => {
    const without = (ids: readonly string[]) =>
      Object.fromEntries(Object.entries(get().opened).filter(([id]) => !ids.includes(id)));
    return {
      opened: {},
      open(id: OverlayId, props: object = {}) {
        set({ opened: { ...without(EXCLUSIVE_IDS.includes(id) ? EXCLUSIVE_IDS : []), [id]: props } });
      },
      close(id) {
        if (id in get().opened) set({ opened: without([id]) });
      },
    };
  });
}
