/** How the page is laid out now, and the handles that one region lends to the others. */
import type { ComponentType, ReactNode } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Mark, OutsideState, Run } from '../../workers/index.ts';

/** What fills a phone's screen. */
export type Tab = 'stage' | 'log' | 'time' | 'keys' | 'inspect';

/** What the console lets others do with its prompt. */
export interface PromptHandle {
  /** Puts the caret into the prompt, opening it where needed. */
  focus(): void;
  /** Brings a session in front that has nothing under way. @returns ordinal of the member that it asks */
  takeFree(): number;
  /** Runs a line in the front session, as if it were typed and entered. @param onFailed gets the last that it said, if it fails */
  submit(line: string, onFailed?: (said: string) => void): void;
  /** Points the front session at this member, opening the prompt; undefined where a console cannot. */
  readonly follow?: (member: number) => void;
}

/** Leads through the run on the page: a lesson. */
export interface Guide {
  /** Stands above what is said. */
  readonly Head: ComponentType;
  /** Says something in the page's place; undefined: the page speaks itself. */
  readonly Words: ComponentType<{ readonly page: string; readonly verbs: ReactNode }> | undefined;
  /** Back, on, or play, in steps of its own. @returns false: those of the page are meant */
  press(way: 'back' | 'on' | 'play'): boolean;
  /** Whether this run stays as it is, also at live: what is done begins a branch. */
  keeps(run: Run): boolean;
  /** Ends the lesson and leaves the run on the page. */
  close(): void;
}

/** The members' ports are open for programs outside. */
export interface Door extends OutsideState {
  /** Lets time go so slowly that requests are seen on their way, or no longer. */
  watch(isWatched: boolean): void;
  /** Closes them. */
  close(): void;
}

export interface Desk {
  readonly tab: Tab;
  readonly helpOpen: boolean;
  /** Undefined while no console is mounted. */
  readonly prompt: PromptHandle | undefined;
  /** The key whose value stands under each member. */
  readonly followedKey: string;
  /** What somebody is writing at a moment of the run: a new mark, or one that is there. Undefined: nobody writes. */
  readonly writing: Mark | 'new' | undefined;
  /** Answers that were given to questions, by their places, in order. */
  readonly answered: ReadonlyMap<Mark, readonly number[]>;
  /** The page stands before a class, large and without its controls. */
  readonly isClass: boolean;
  /** Undefined: everybody finds their own way. */
  readonly guide: Guide | undefined;
  /** Number of the tutorial's line that somebody is at; undefined: nobody follows it. */
  readonly tutorial: number | undefined;
  /** Undefined: nobody outside can ask the cluster. */
  readonly outside: Door | undefined;
  setTab(tab: Tab): void;
  setHelpOpen(open: boolean): void;
  setPrompt(prompt: PromptHandle | undefined): void;
  followKey(key: string): void;
  write(writing: Mark | 'new' | undefined): void;
  answer(question: Mark, answer: number): void;
}

export type DeskStore = StoreApi<Desk>;

/** The first opening: the stage, following `color`. */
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
