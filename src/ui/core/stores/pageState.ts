/**
 * Transient page state (phone tab, followed key, answers), and the handles through which console, lesson and port bridge are
 * controlled.
 */
import type { ComponentType, ReactNode } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { ClientBridgeState, Mark, Run } from '../../../workers/index.ts';
import type { PanelId } from './panels.ts';
import type { DockView } from './settings.ts';

/** The region that a phone shows. */
export type PhoneTab = 'stage' | 'log' | 'time' | 'keys' | 'inspect' | 'invariants';

/** A panel, a view of the dock, or the Raft log. */
export type InlineViewId = PanelId | DockView | 'log';

/** Lets other components control the console. */
export interface PromptHandle {
  /** Focuses the prompt, opening the console if needed. */
  focus(): void;
  /** Activates an idle session without hiding a running watch. @returns the ordinal of the member that it connects to */
  activateIdle(): number;
  /** Runs a line in that idle session as if typed. @param onFailed gets the last line on stderr if it fails */
  submit(line: string, onFailed?: (said: string) => void): void;
  /** Connects the active session to this member and opens the console. Undefined if the console cannot. */
  readonly follow?: (member: number) => void;
  /** Shows two consoles side by side, or one again. */
  readonly split?: { isOn(): boolean; toggle(): void };
}

/** How an open lesson takes over the headline and the playback controls. */
export interface LessonControls {
  /** Rendered above the headline. */
  readonly Head: ComponentType;
  /** Replaces the headline. Undefined: the normal headline is shown. */
  readonly Words: ComponentType<{ readonly page: string; readonly verbs: ReactNode }> | undefined;
  /** Handles a playback control in lesson steps. @returns false if the default behaviour should apply */
  navigate(way: 'back' | 'on' | 'play'): boolean;
  /** Whether actions in this run start a branch even at the live edge. */
  isReadOnly(run: Run): boolean;
  /** Ends the lesson and leaves the run on the page. */
  close(): void;
}

/** The members' ports, open to external clients. */
export interface PortBridge extends ClientBridgeState {
  /** Slows time down, so that external requests can be seen in flight. */
  setSlowMotion(isWatched: boolean): void;
  /** Closes the ports. */
  close(): void;
}

export interface PageState {
  readonly tab: PhoneTab;
  /** The view that a caption has opened. A phone shows it in place of the cluster diagram. */
  readonly inlineView: InlineViewId | undefined;
  /** Undefined while no console is mounted. */
  readonly prompt: PromptHandle | undefined;
  /** The key whose value is shown under each member. */
  readonly followedKey: string;
  /** The annotation in the editor. Undefined: the editor is closed. */
  readonly editedAnnotation: Mark | 'new' | undefined;
  /** The indexes of the answers chosen for each question, in order. */
  readonly answered: ReadonlyMap<Mark, readonly number[]>;
  /** Undefined: no lesson is open. */
  readonly guide: LessonControls | undefined;
  /** Undefined: the ports are closed. */
  readonly portBridge: PortBridge | undefined;
  /** A student has an assignment open, so the teacher's tools are hidden. */
  readonly isInAssignment: boolean;
  /** The first visit's banner is shown. */
  readonly isWelcomeOpen: boolean;
  setTab(tab: PhoneTab): void;
  setPrompt(prompt: PromptHandle | undefined): void;
  followKey(key: string): void;
  setEditedAnnotation(annotation: Mark | 'new' | undefined): void;
  answer(question: Mark, answer: number): void;
}

export type PageStateStore = StoreApi<PageState>;

export function createPageState(): PageStateStore {
  return createStore<PageState>()((set) => ({
    tab: 'stage',
    inlineView: undefined,
    prompt: undefined,
    followedKey: 'color',
    editedAnnotation: undefined,
    answered: new Map(),
    guide: undefined,
    portBridge: undefined,
    isInAssignment: false,
    isWelcomeOpen: false,
    setTab: (tab) => set({ tab }),
    setPrompt: (prompt) => set({ prompt }),
    followKey: (followedKey) => set({ followedKey }),
    setEditedAnnotation: (editedAnnotation) => set({ editedAnnotation }),
    answer: (question, answer) =>
      set(({ answered }) => ({ answered: new Map(answered).set(question, [...(answered.get(question) ?? []), answer]) })),
  }));
}
