/**
 * The prompt's suggestions: Tab completion, narrowed to the usual choices and ordered by likelihood, and the arguments still to
 * come. Pure.
 */
import { quoteWord } from '../parse/tokenize.ts';
import { type CommandPosition, type Completion, type CompletionData, commonPrefix, complete } from './tabCompletion.ts';

export interface Suggestion {
  /** Replaces the word at the cursor. */
  readonly text: string;
  /** Only a `word` counts for the common prefix that Tab inserts. `txnForm` opens the form instead of writing its text. */
  readonly kind: 'word' | 'prefix' | 'txnForm';
  /** A member's name, or a lease's time left. */
  readonly note?: string | undefined;
}

export interface Suggestions extends Pick<Completion, 'from' | 'to' | 'query'> {
  readonly items: readonly Suggestion[];
  /** The arguments after the word at the cursor, as in `<value> [--lease=ID]`. */
  readonly usage: string;
}

export interface SuggestionData extends CompletionData {
  /** The time left of each lease, by its id. */
  readonly leaseNotes?: ReadonlyMap<string, string>;
  /** The key that the user has used last. */
  readonly recentKey?: string;
}

const COMMON_COMMANDS = ['put', 'get', 'del', 'watch', 'lease', 'txn', 'lock', 'member', 'endpoint', 'help'];

/** By command. Capitals stand for a value. */
export const USUAL_FLAGS: Readonly<Record<string, readonly string[]>> = {
  put: ['--lease=ID', '--prev-kv'],
  get: ['--prefix', '--rev=N', '--keys-only', '-w json'],
  del: ['--prefix', '--prev-kv'],
  watch: ['--prefix', '--rev=N', '--prev-kv'],
  txn: ['-i'],
  lock: ['--ttl=N'],
  defrag: ['--cluster'],
  'lease timetolive': ['--keys'],
  'lease keep-alive': ['--once'],
  'member list': ['-w table'],
  'member add': ['--peer-urls=URL', '--learner'],
  'endpoint status': ['--cluster', '-w table'],
  'endpoint health': ['--cluster'],
  'endpoint hashkv': ['--cluster'],
};

const MAX_FLAGS_IN_USAGE = 2;
const TXN_FORM: Suggestion = { text: 'txn…', kind: 'txnForm' };

/** @param known the caller fetches the result's `query` and calls again */
export function suggest(line: string, cursor: number, known: SuggestionData): Suggestions {
  const completion = complete(line, cursor, known);
  const { from, to, query, position, labels } = completion;
  const typed = line.slice(from, to);
  const word = (text: string): Suggestion => ({
    text,
    kind: 'word',
    note: labels?.get(text) ?? known.leaseNotes?.get(text.replace('--lease=', '')),
  });
  const offer = (items: readonly Suggestion[], usage = ''): Suggestions => ({ from, to, query, items, usage });
  if (position === undefined) return offer(completion.candidates.map(word));

  // The form writes a command of its own, which would lack the typed flags.
  const forms = position.flags.length === 0 ? [TXN_FORM] : [];
  if (position.name === '' && position.slot === 'argument') {
    if (typed === '') return offer(COMMON_COMMANDS.map((name) => (name === 'txn' ? (forms[0] ?? word(name)) : word(name))));
    const names = withFirst(COMMON_COMMANDS, completion.candidates);
    return offer(names.flatMap((name) => (name === 'txn' ? [...forms, word(name)] : [word(name)])));
  }

  const missing = missingArguments(position, typed);
  const flags = (USUAL_FLAGS[position.name] ?? []).filter((flag) => !position.flags.includes(flag.split(/[= ]/)[0] ?? ''));
  const flagTexts = flags.map((flag) => flag.replace(/[A-Z]+$/, ''));
  const optional = flags.slice(0, MAX_FLAGS_IN_USAGE).map((flag) => `[${flag}]`);
  const usage = position.slot === 'argument' ? [...missing, ...optional].join(' ') : '';
  const leaseFlags = known.leases.map((id) => `--lease=${id}`);

  if (position.slot === 'argument' && typed === '' && missing.length === 0 && position.name in USUAL_FLAGS) {
    const items = flagTexts.flatMap((flag) => (flag === '--lease=' ? leaseFlags : [flag])).map(word);
    const leaseQuery = flagTexts.includes('--lease=') ? ({ kind: 'leases', prefix: '' } as const) : undefined;
    return { ...offer(position.name === 'txn' ? [...forms, ...items] : items, usage), query: leaseQuery };
  }
  if (query?.kind === 'keys' && position.slot === 'argument') {
    const keys = known.keys.filter((key) => key.startsWith(query.prefix));
    const isPrefix = query.prefix.endsWith('/') && keys.length > 0 && flags.includes('--prefix');
    const prefixes = [
      ...(isPrefix ? [`${quoteWord(query.prefix)} --prefix`] : []),
      ...prefixesOf(keys, query.prefix).map(quoteWord),
    ];
    const others = prefixes.filter((text) => !completion.candidates.includes(text));
    const ordered = withFirst([quoteWord(known.recentKey ?? '')], completion.candidates);
    return offer([...others.map((text): Suggestion => ({ text, kind: 'prefix' })), ...ordered.map(word)], usage);
  }
  const likely = [...flagTexts, ...known.leases, ...leaseFlags, 'grant', 'status', 'list'];
  return offer(withFirst(likely, completion.candidates).map(word), usage);
}

/** The required arguments of the usage line, less those before the cursor and the one at it. */
function missingArguments({ command, argumentCount }: CommandPosition, typed: string): readonly string[] {
  // etcdctl writes the key of `watch` as optional, because `watch -i` needs none.
  const required = command.use.replace('[key or prefix]', '<key>').match(/<[^>]+>/g) ?? [];
  return required.slice(argumentCount + (typed === '' ? 0 : 1));
}

function withFirst(first: readonly string[], all: readonly string[]): readonly string[] {
  return [...new Set([...first.filter((each) => all.includes(each)), ...all])];
}

/** For each path segment that follows `typed`, the longest prefix that ends in a slash and that all its keys share. */
function prefixesOf(keys: readonly string[], typed: string): readonly string[] {
  const segments = new Set(keys.map((key) => key.slice(0, key.indexOf('/', Math.max(1, typed.length)) + 1)));
  segments.delete('');
  return [...segments].map((segment) => {
    const shared = commonPrefix(keys.filter((key) => key.startsWith(segment)));
    return shared.slice(0, shared.lastIndexOf('/') + 1);
  });
}
