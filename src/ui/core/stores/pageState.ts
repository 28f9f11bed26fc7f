/**
 * Transient page state (phone tab, open modes, answers), and the handles through which console, lesson and port bridge are
 * controlled.
 */
import type { ComponentType, ReactNode } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Mark, OutsideState, Run } from '../../../workers/index.ts';

/** The region that a phone shows. */
export type Tab = 'stage' | 'log' | 'time' | 'keys' | 'inspect';

/** Lets other components control the console. */
export interface PromptHandle {
  /** Focuses the prompt, opening the console if needed. */
  focus(): void;
  /** Activates an idle session. @returns the ordinal of the member that it connects to */
  takeFree(): number;
  /** Runs a line in the active session as if typed. @param onFailed gets the last line on stderr if it fails */
  submit(line: string, onFailed?: (said: string) => void): void;
  /** Connects the active session to this member and opens the console. Undefined if the console cannot. */
  readonly follow?: (member: number) => void;
}

/** How an open lesson takes over the headline and the playback controls. */
export interface Guide {
  /** Rendered above the headline. */
  readonly Head: ComponentType;
  /** Replaces the headline. Undefined: the normal headline is shown. */
  readonly Words: ComponentType<{ readonly page: string; readonly verbs: ReactNode }> | undefined;
  /** Handles a playback control in lesson steps. @returns false if the default behaviour should apply */
  press(way: 'back' | 'on' | 'play'): boolean;
  /** Whether actions in this run start a branch even at the live edge. */
  keeps(run: Run): boolean;
  /** Ends the lesson and leaves the run on the page. */
  close(): void;
}

/** The members' ports, open to external clients. */
export interface Door extends OutsideState {
  /** Slows time down, so that external requests can be seen in flight. */
  watch(isWatched: boolean): void;
  /** Closes the ports. */
  close(): void;
}

export interface Desk {
  readonly tab: Tab;
  readonly helpOpen: boolean;
  /** Undefined while no console is mounted. */
  readonly prompt: PromptHandle | undefined;
  /** The key whose value is shown under each member. */
  readonly followedKey: string;
  /** The annotation in the editor. Undefined: the editor is closed. */
  readonly writing: Mark | 'new' | undefined;
  /** The indexes of the answers chosen for each question, in order. */
  readonly answered: ReadonlyMap<Mark, readonly number[]>;
  /** Classroom mode: large, and without controls. */
  readonly isClass: boolean;
  /** Undefined: no lesson is open. */
  readonly guide: Guide | undefined;
  /** Number of the tutorial's current row. Undefined: the tutorial is closed. */
  readonly tutorial: number | undefined;
  /** Undefined: the ports are closed. */
  readonly outside: Door | undefined;
  setTab(tab: Tab): void;
  setHelpOpen(open: boolean): void;
  setPrompt(prompt: PromptHandle | undefined): void;
  followKey(key: string): void;
  write(writing: Mark | 'new' | undefined): void;
  answer(question: Mark, answer: number): void;
}

export type DeskStore = StoreApi<Desk>;

export function createDesk(): DeskStore {
  return createStore<Desk>()((set) => ({
    tab: 'stage',
    helpOpen: false,
    prompt: undefined,
    followedKey: 'color',
    writing: undefined,
    answered: new Map(),
    isClass: false,
    guide: undefined,
    tutorial: undefined,
    outside: undefined,
    setTab: (tab) => set({ tab }),
    setHelpOpen: (helpOpen) => set({ helpOpen }),
    setPrompt: (prompt) => set({ prompt }),
    followKey: (followedKey) => set({ followedKey }),
    write: (writing) => set({ writing }),
    answer: (question, answer) =>
      set(({ answered }) => ({ answered: new Map(answered).set(question, [...(answered.get(question) ?? []), answer]) })),
  }));
}
