/**
 * Transient page state (followed key, answers, what a lesson publishes), and the handles through which console, port bridge and
 * lesson are controlled.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Action, ChallengeRules, ClientBridgeState, Mark } from '../../../workers/index.ts';
import type { AnnotationDraft } from '../run/annotationDraft.ts';
import { DEFAULT_KEY } from '../run/drill.ts';
import type { ExampleCallsByRun } from '../run/exampleCalls.ts';
import type { LessonView, RowView } from '../views/subject.ts';

export interface ChallengeRemark {
  readonly title: string | undefined;
  /** Inline markup. */
  readonly text: string | undefined;
}

export type ChallengeActions = Pick<ChallengeRules, 'allowed' | 'hiddenActions'>;

/** 'forward' is a clicker's Next, which also passes a question, because a clicker cannot answer. */
export type PlaybackControl = 'back' | 'next' | 'forward' | 'play' | 'takeOver';

/** Lets other components control the console. */
export interface PromptHandle {
  /** Focuses the prompt, opening the console if needed. */
  focus(): void;
  /**
   * Activates an idle session without hiding a running watch.
   * @returns the ordinal of the member that it connects to
   */
  activateIdle(member?: number): number;
  /**
   * Runs a line in that idle session as if typed.
   * @param onFailed gets the last line on stderr if it fails
   */
  submit(line: string, onFailed?: (error: string) => void): void;
  /** Enters a text in a certain session, even a busy one. */
  readonly submitIn?: (client: number, text: string) => void;
  /** Does `clear` in every console. Their programs run on. */
  clearAll(): void;
  /** Writes a line into the prompt of an idle session, preferably this one. See `fillPrompt`. */
  readonly fill?: (line: string, client?: number) => void;
  /** Connects the active session to this member and opens the console. Undefined if the console cannot. */
  readonly follow?: (member: number) => void;
  /** Shows two consoles side by side, or one again. */
  readonly split?: { isOn(): boolean; toggle(): void };
}

/** The members' ports, open to external clients. */
export interface PortBridge extends ClientBridgeState {
  /** Slows time down, so that external requests can be seen in flight. */
  setSlowMotion(isOn: boolean): void;
  /** Closes the ports. */
  close(): void;
}

/** A caption, an open question, or the explanation of a question. */
export interface LessonStop {
  readonly type: 'caption' | 'ask' | 'explain';
  readonly mark: Mark;
}

export interface PageState {
  /** On a phone, the user has asked for the menus, tabs and playback that a lesson hides. */
  readonly showsControls: boolean;
  /** Undefined: no lesson is open. */
  readonly lessonView: LessonView | undefined;
  /** The subject of the tutorial's row that was opened last. */
  readonly tutorialSubject: RowView | undefined;
  readonly exampleCalls?: ExampleCallsByRun;
  /** The steps to recover a cluster are shown. */
  readonly showsRecovery: boolean;
  /** The log marks the leader's nextIndex and matchIndex for each follower. */
  readonly showsProgress: boolean;
  /** The Rules panel lists all of the cluster's departures from Figure 2. */
  readonly showsDepartures: boolean;
  /** The docked Rules panel shows all of Figure 2, instead of the rules of one decision. */
  readonly showsAllRules: boolean;
  /** The stop that the lesson player shows, for exported images. */
  readonly lessonStop: LessonStop | undefined;
  /** The verdict or feedback and the hint that a challenge shows, for exported images. */
  readonly challengeRemarks: readonly ChallengeRemark[];
  /** The action that the lesson's primary button performs. Doing it in another way advances the lesson too. */
  readonly stepAction: Action | undefined;
  /** The kinds of action that a challenge allows, until its verdict. Undefined: all. */
  readonly challengeActions: ChallengeActions | undefined;
  /** Undefined while no console is mounted. */
  readonly prompt: PromptHandle | undefined;
  /** A button has issued a command while no console was mounted. */
  readonly needsPrompt: boolean;
  /** The key whose value is shown under each member; '' = none yet. */
  readonly followedKey: string;
  /** The annotation in the editor. Undefined: the editor is closed. */
  readonly editedAnnotation: Mark | 'new' | undefined;
  /** Its unsaved texts, which outlast a change of layout. Undefined: they are unchanged. */
  readonly annotationDraft: AnnotationDraft | undefined;
  /** The latest request to open the txn form. Undefined: the form is closed. */
  readonly txnForm: { readonly sketch: string } | undefined;
  /** The indexes of the answers chosen for each question, in order. */
  readonly answered: ReadonlyMap<Mark, readonly number[]>;
  /** The student has left an exercise for its lesson, and is offered the way back. */
  readonly isPracticePaused: boolean;
  /** Undefined: the ports are closed. */
  readonly portBridge: PortBridge | undefined;
  /** The first visit's invitation is shown. */
  readonly isWelcomeOpen: boolean;
  /** The `clusterKey` of the cluster whose challenge has been revealed, by its verdict or on request; 0 = none. */
  readonly revealedClusterKey: number;
  /** Offers a playback control to the open lesson. @returns whether it has handled it */
  navigateLesson(control: PlaybackControl): boolean;
  setPrompt(prompt: PromptHandle | undefined): void;
  followKey(key: string): void;
  setEditedAnnotation(annotation: Mark | 'new' | undefined): void;
  answer(question: Mark, answer: number): void;
}

export type PageStateStore = StoreApi<PageState>;

export function createPageState(): PageStateStore {
  return createStore<PageState>()((set) => ({
    showsControls: false,
    lessonView: undefined,
    tutorialSubject: undefined,
    showsRecovery: false,
    showsProgress: false,
    showsDepartures: false,
    showsAllRules: false,
    lessonStop: undefined,
    challengeRemarks: [],
    stepAction: undefined,
    challengeActions: undefined,
    prompt: undefined,
    needsPrompt: false,
    followedKey: DEFAULT_KEY,
    editedAnnotation: undefined,
    annotationDraft: undefined,
    txnForm: undefined,
    answered: new Map(),
    isPracticePaused: false,
    portBridge: undefined,
    isWelcomeOpen: false,
    revealedClusterKey: 0,
    navigateLesson: () => false,
    setPrompt: (prompt) => set({ prompt }),
    followKey: (followedKey) => set({ followedKey }),
    setEditedAnnotation: (editedAnnotation) =>
      set(({ annotationDraft, editedAnnotation: before }) => ({
        editedAnnotation,
        annotationDraft: editedAnnotation === before ? annotationDraft : undefined,
      })),
    answer: (question, answer) =>
      set(({ answered }) => ({ answered: new Map(answered).set(question, [...(answered.get(question) ?? []), answer]) })),
  }));
}
