/** State and services of the live page: polls the real cluster's status every 2 s and routes requests through the write guard. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import { type ConsoleTarget, prefixEnd } from '../../../console/index.ts';
import { liveWords, type Words } from '../../../i18n/index.ts';
import { guard, type Removal, type Rules } from './writeGuard.ts';
import { type Link, openLink } from './connection.ts';
import { lookAround, type SeenCluster } from './clusterStatus.ts';
import { noteWatches, type TypedWatch } from './consoleWatches.ts';
import { readValue } from './formatValue.ts';

/** A bulk delete that awaits the user's confirmation. */
export interface Question {
  readonly count: number;
  /** Translated description of the keys to delete. */
  readonly range: string;
  answer(isConfirmed: boolean): void;
}

export interface Known {
  readonly cluster: SeenCluster | undefined;
  /** Incremented after every poll. */
  readonly looks: number;
  readonly mayWrite: boolean;
  readonly question: Question | undefined;
}

export interface LiveCluster {
  readonly link: Link['state'];
  readonly known: StoreApi<Known>;
  /** Allows reads, and writes once the user has enabled them. */
  readonly target: ConsoleTarget;
  /** Like `target`, for the console: also tracks the watches that its commands open. */
  readonly promptTarget: ConsoleTarget;
  /** The watches currently open in the console. */
  readonly typed: StoreApi<readonly TypedWatch[]>;
  /** Sets the language of the write guard's errors and confirmations. */
  speak(messages: Words): void;
}

/** Props shared by all components of the live page. */
export interface PartProps {
  readonly live: LiveCluster;
}

/** Delay between the end of one poll and the start of the next. */
const POLL_INTERVAL_MS = 2_000;

export function openLive(initialMessages: Words): LiveCluster {
  const link = openLink();
  let messages = liveWords(initialMessages);
  const known = createStore<Known>()(() => ({ cluster: undefined, looks: 0, mayWrite: false, question: undefined }));
  const rules: Rules = {
    mayWrite: () => known.getState().mayWrite,
    say: (reason) => messages[reason],
    confirm: (count, removals, withdrawn) =>
      new Promise((resolve) => {
        const range = removals.map((removal) => describeDeletion(messages, removal)).join(', ');
        const answer = (isConfirmed: boolean) => {
          // A newer confirmation may have replaced this one.
          if (known.getState().question?.answer === answer) known.setState({ question: undefined });
          resolve(isConfirmed);
        };
        withdrawn.addEventListener('abort', () => answer(false));
        // Only one confirmation can be open, so a new one declines the previous one.
        known.getState().question?.answer(false);
        known.setState({ question: { count, range, answer } });
      }),
  };

  async function poll(): Promise<void> {
    const { state, about } = link.state.getState();
    if (state === 'there' && about !== undefined && !document.hidden) {
      const cluster = await lookAround(link.target, about.endpoints);
      known.setState(({ looks }) => ({ cluster, looks: looks + 1 }));
    }
    setTimeout(() => void poll(), POLL_INTERVAL_MS);
  }

  link.state.subscribe(({ state }, before) => {
    if (state === 'there' && before.about === undefined) void poll();
    // The last status may be stale once the connection is lost.
    if (state === 'away') known.setState({ cluster: undefined });
  });
  const target = guard(link.target, rules);
  const typed = createStore<readonly TypedWatch[]>()(() => []);
  return {
    link: link.state,
    known,
    target,
    promptTarget: noteWatches(target, typed),
    typed,
    speak(next) {
      messages = liveWords(next);
    },
  };
}

function describeDeletion({ sure }: ReturnType<typeof liveWords>, removal: Removal): string {
  if (removal.type === 'leaseRevoke') return sure.lease(removal.id.replace(/^0+/, ''));
  const { key, rangeEnd } = removal;
  const name = readValue(key);
  if (rangeEnd === '') return sure.one(name);
  if (rangeEnd === '\0') return key === '\0' ? sure.all : sure.from(name);
  return rangeEnd === prefixEnd(key) ? sure.prefix(name) : sure.between(name, readValue(rangeEnd));
}
