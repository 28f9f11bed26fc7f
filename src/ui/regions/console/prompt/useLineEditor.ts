/** The prompt's selection and suggestions. The first Tab completes or lists them, and further ones write each in turn. */
import { type RefObject, useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from 'react';
import { deepEqual } from '../../../../base/index.ts';
import {
  type CompletionQuery,
  type MultilineShell,
  type Suggestion,
  type SuggestionData,
  type Suggestions,
  suggest,
  wantsInput,
} from '../../../../console/index.ts';
import { loadRunFormat } from '../../../../workers/index.ts';
import type { ConsoleTab } from '../../../core/consoles/consoles.ts';
import { createQueryThrottle } from '../../../core/playhead/useHistoryQuery.ts';
import { applyCompletion, type EditableLine, insert, lineOf } from './lineEditing.ts';
import { type HistorySearcher, useHistorySearch } from './useHistorySearch.ts';

type Names = Partial<SuggestionData>;

/** Provides the names that exist in the cluster. */
export interface NameSource {
  /** The names that need no lookup. */
  readonly known: SuggestionData;
  /** Names from an earlier lookup are discarded when this changes. */
  readonly scope: string;
  /** The lookup is repeated when this changes. */
  readonly version: string;
  lookUp(query: CompletionQuery): Promise<Names>;
}

interface LineEditorOptions {
  readonly inputRef: RefObject<HTMLInputElement | null>;
  readonly tab: Pick<ConsoleTab, 'session' | 'begun'>;
  readonly shell: MultilineShell | undefined;
  readonly source: NameSource;
  /** Suggestions appear without Tab. */
  readonly isAutomatic: boolean;
  /** Called on each edit, with whether a command is half typed. */
  readonly onTyping?: (isTyping: boolean) => void;
  /** Omitted: there is no txn form. */
  readonly onTxnForm?: () => void;
}

export interface LineEditor extends LineEditorOptions {
  readonly items: readonly Suggestion[];
  /** Tab has listed the items. */
  readonly isListed: boolean;
  /** The item that Tab has written. */
  readonly current: Suggestion | undefined;
  readonly usage: string;
  readonly search: HistorySearcher;
  write(line: EditableLine): void;
  /** Sets the selection once React has rendered the next text. Undefined cancels that. */
  selectAfterRender(line: EditableLine | undefined): void;
  trackSelection(line: EditableLine): void;
  complete(): void;
  closeList(): void;
  pick(item: Suggestion): void;
}

/** The suggestions that Tab has listed for `line`. They stay while the input is `input`. */
interface Listing {
  readonly scope: string;
  readonly input: string;
  readonly line: EditableLine;
  readonly suggestions: Suggestions;
  readonly current?: Suggestion;
}

const NONE: Suggestions = { from: 0, to: 0, query: undefined, items: [], usage: '' };

export function useLineEditor(options: LineEditorOptions): LineEditor {
  const { inputRef, tab, shell, source, isAutomatic, onTyping, onTxnForm } = options;
  const { input } = tab.session;
  const search = useHistorySearch(tab.session, shell, inputRef);
  const pendingSelection = useRef<EditableLine>(undefined);
  /** Undefined while the caret is at the end, so that typing renders only once. */
  const [selection, setSelection] = useState<EditableLine>();
  const [found, setFound] = useState<{ readonly scope: string; readonly names: Names }>();
  const [listing, setListing] = useState<Listing>();
  if (listing !== undefined && (listing.input !== input || listing.scope !== source.scope)) setListing(undefined);

  function suggestFor({ text, from, to }: EditableLine, names: Names | undefined): Suggestions {
    const isInsideWord = /\S/.test(text.charAt(to));
    if (isInsideWord || search.current !== undefined || wantsInput(tab.session)) return NONE;
    // After a trailing backslash, the line continues those above it.
    const above = tab.begun.endsWith('\\\n') ? tab.begun : '';
    const all = suggest(above + text, above.length + from, { ...source.known, ...names });
    return { ...all, from: all.from - above.length, to, items: all.items.filter(({ kind }) => kind !== 'txnForm' || onTxnForm) };
  }

  const line = listing?.line ?? (selection?.text === input ? selection : { text: input, from: input.length, to: input.length });
  // A further line may be part of a string or a here-document.
  const isCommand = tab.begun === '' || tab.begun.endsWith('\\\n');
  const suggestions =
    listing?.suggestions ??
    (isAutomatic && isCommand ? suggestFor(line, found?.scope === source.scope ? found.names : undefined) : NONE);

  const query = listing === undefined ? suggestions.query : undefined;
  useThrottledLookup(query && JSON.stringify([query, source.scope, source.version]), async () => {
    const next = { scope: source.scope, names: await lookUp(source, query) };
    return () => setFound((before) => (deepEqual(before, next) ? before : next));
  });

  // biome-ignore lint/correctness/useExhaustiveDependencies: runs after each change of the text
  useLayoutEffect(() => {
    const element = inputRef.current;
    const pending = pendingSelection.current;
    if (element === null || pending === undefined) return;
    element.setSelectionRange(pending.from, pending.to);
    if (pending.to === input.length) element.scrollLeft = element.scrollWidth;
    pendingSelection.current = undefined;
  }, [input]);

  function trackSelection(next: EditableLine): void {
    if (next.from < next.text.length) setSelection(next);
    // React may render once more to find that a state is unchanged.
    else if (selection !== undefined) setSelection(undefined);
  }

  function write(next: EditableLine): void {
    onTyping?.(next.text !== '');
    pendingSelection.current = next.text === shell?.state().input ? undefined : next;
    shell?.edit(next.text);
    inputRef.current?.setSelectionRange(next.from, next.to);
    trackSelection(next);
  }

  function completeWith(typed: EditableLine, names: Names | undefined): void {
    const all = suggestFor(typed, names);
    const words = all.items.filter(({ kind }) => kind === 'word').map(({ text }) => text);
    const next = applyCompletion(typed, all, words);
    write(next);
    if (words.length > 1) setListing({ scope: source.scope, input: next.text, line: next, suggestions: { ...all, to: next.to } });
  }

  function writeNext(listed: Listing): void {
    const { items, from, to } = listed.suggestions;
    const texts = items.filter(({ kind }) => kind !== 'txnForm');
    const current = texts[listed.current === undefined ? 0 : (texts.indexOf(listed.current) + 1) % texts.length];
    if (current === undefined) return;
    const next = insert({ text: listed.line.text, from, to }, current.text);
    write(next);
    setListing({ ...listed, input: next.text, current });
  }

  async function complete(typed: EditableLine): Promise<void> {
    const { query, items } = suggestFor(typed, undefined);
    const needsLookup = query !== undefined && (items.length === 0 || query.kind === 'leases');
    const names = needsLookup ? await lookUp(source, query).catch(() => undefined) : undefined;
    // The line may have changed meanwhile.
    if (shell?.state().input === typed.text) completeWith(typed, names);
  }

  return {
    ...options,
    items: suggestions.items,
    isListed: listing !== undefined,
    current: listing?.current,
    usage: listing === undefined && line.from === input.length ? suggestions.usage : '',
    search,
    write,
    trackSelection,
    selectAfterRender(next) {
      pendingSelection.current = next;
    },
    complete() {
      if (listing !== undefined) writeNext(listing);
      else if (inputRef.current !== null) void complete(lineOf(inputRef.current));
    },
    closeList: () => setListing(undefined),
    pick({ text, kind }) {
      inputRef.current?.focus();
      write(kind === 'txnForm' ? { text: '', from: 0, to: 0 } : applyCompletion(line, suggestions, [text]));
      if (kind === 'txnForm') onTxnForm?.();
    },
  };
}

async function lookUp(source: NameSource, query: CompletionQuery | undefined): Promise<Names> {
  if (query === undefined) return {};
  return query.kind === 'faultWords' ? { faultWords: (await loadRunFormat()).nextFaultWords } : source.lookUp(query);
}

/** Runs the lookup whenever `key` changes, unless it is undefined. */
function useThrottledLookup(key: string | undefined, lookup: () => Promise<() => void>): void {
  const onLookup = useEffectEvent(async () => (key === undefined ? () => {} : lookup()));
  const request = useRef<() => void>(undefined);
  useEffect(() => {
    const throttle = createQueryThrottle(() => onLookup());
    request.current = throttle.request;
    return throttle.dispose;
  }, []);
  useEffect(() => {
    if (key !== undefined) request.current?.();
  }, [key]);
}
