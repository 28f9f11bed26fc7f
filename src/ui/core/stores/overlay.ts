/** The overlay store: which dialogs and banners are open, and their props. src/ui/app/overlayTable.tsx has their components. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { DocumentError } from '../../../assignments/index.ts';
import type { Result } from '../../../base/index.ts';
import type { Violation } from '../../../view/index.ts';
import type { RunReadError, SnapshotReadError, SnapshotSummary } from '../../../workers/index.ts';
import type { ComparedRun, SameActions } from './branches.ts';

/** The dialogs that a button or menu opens. Opening one closes the others; all other overlays stay open. */
const EXCLUSIVE_DIALOGS = [
  'share',
  'openLink',
  'savedRuns',
  'catalog',
  'imageExport',
  'goCode',
  'workload',
  'chaos',
  'lab',
  'logEditor',
  'practice',
  'exhibit',
  'grading',
  'goal',
  'assignments',
  'assignmentTasks',
  'startClass',
  'tutorial',
  'clusterSettings',
  'help',
  'palette',
] as const;

export const EXHIBITS = ['lostWrites', 'majorities', 'protocols', 'transaction', 'goProgram'] as const;
export type ExhibitId = (typeof EXHIBITS)[number];

type OverlayWithoutProps =
  | Exclude<(typeof EXCLUSIVE_DIALOGS)[number], 'exhibit' | 'palette'>
  | 'projector'
  | 'externalClientsBar'
  | 'unsavedWork'
  | 'replayProgress';

/** The props of each overlay's component. */
export interface OverlayProps extends Readonly<Record<OverlayWithoutProps, object>> {
  readonly exhibit: { readonly exhibit: ExhibitId };
  /** `query` is the text of its search field. */
  readonly palette: { readonly query: string };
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

export type OverlayId = keyof OverlayProps;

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
  open(id: OverlayWithoutProps): void;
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
        const isExclusive = EXCLUSIVE_DIALOGS.some((dialog) => dialog === id);
        set({ opened: { ...without(isExclusive ? EXCLUSIVE_DIALOGS : []), [id]: props } });
      },
      close(id) {
        if (id in get().opened) set({ opened: without([id]) });
      },
    };
  });
}
