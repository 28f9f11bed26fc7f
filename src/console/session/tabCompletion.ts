/** Tab completion of commands, flags, flag values and names in the cluster, driven by the same command table as help. */
import { byText, utf8Encode } from '../../base/index.ts';
import { UNARY_METHODS } from '../gateway/requestRoutes.ts';
import { STATUS_ENDPOINTS } from '../gateway/statusEndpoints.ts';
import { type CommandSpec, GLOBAL_FLAGS, HELP_FLAG, ROOT } from '../parse/commandTable.ts';
import { escapeFaultOperators } from '../parse/faultOperators.ts';
import { commandName, findCommand, visibleFlags } from '../parse/findCommand.ts';
import { boolFlag, type FlagSpec, parseFlags, variableOf } from '../parse/flags.ts';
import { quoteWord, tokenize } from '../parse/tokenize.ts';

/** Candidates to replace the word between `from` and `to`. */
export interface Completion {
  readonly from: number;
  readonly to: number;
  /** Quoted if necessary, at most {@link MAX_CANDIDATES}. Flags are in table order, everything else is sorted. */
  readonly candidates: readonly string[];
  /** The cluster data that this position needs, if any. */
  readonly query: CompletionQuery | undefined;
  /** Display names for candidates that are IDs. */
  readonly labels?: ReadonlyMap<string, string> | undefined;
  /** Undefined: the line is no etcdctl command. */
  readonly position?: CommandPosition | undefined;
}

/** The place of the cursor in an etcdctl command. */
export interface CommandPosition {
  /** Such as `lease grant`; '' before the command's name. */
  readonly name: string;
  readonly command: CommandSpec;
  /** `flag` includes its value. */
  readonly slot: 'argument' | 'flag';
  /** The arguments and flags before the cursor. Each flag is listed in both spellings. */
  readonly argumentCount: number;
  readonly flags: readonly string[];
}

/** A lookup of names in the cluster. */
export interface CompletionQuery {
  readonly kind: Kind | 'faultWords';
  /** The part of the name typed so far. */
  readonly prefix: string;
}

/** Names that exist in the cluster. IDs are in hex. */
export interface CompletionData {
  readonly keys: readonly string[];
  readonly leases: readonly string[];
  readonly members: readonly string[];
  /** Member names by ID, so that typing `n2` completes to its ID. */
  readonly memberNames?: ReadonlyMap<string, string>;
  readonly users: readonly string[];
  readonly roles: readonly string[];
  /** Where members listen for clients, `n1:2379`. */
  readonly endpoints: readonly string[];
  /** Peer URLs of members that could be added, `http://n6:2380`. */
  readonly peerUrls: readonly string[];
  /** The words that may follow these arguments of `fault`. Omitted until the grammar has been loaded. */
  readonly faultWords?: (typed: readonly string[]) => readonly string[];
}

type Kind = Exclude<keyof CompletionData, 'memberNames' | 'faultWords'>;
/** The source of candidates for a position: a kind of cluster data, or a fixed list. */
type CandidateSource = Kind | readonly string[];

export const EMPTY_COMPLETION_DATA: CompletionData = {
  keys: [],
  leases: [],
  members: [],
  users: [],
  roles: [],
  endpoints: [],
  peerUrls: [],
};

const MAX_CANDIDATES = 100;

/** Candidates for flag values, by flag name. */
const VALUES: Readonly<Record<string, CandidateSource>> = {
  'write-out': ['fields', 'json', 'protobuf', 'simple', 'table'],
  order: ['ASCEND', 'DESCEND'],
  'sort-by': ['CREATE', 'KEY', 'MODIFY', 'VALUE', 'VERSION'],
  consistency: ['l', 's'],
  load: ['large', 'medium', 'small', 'xLarge'],
  endpoints: 'endpoints',
  lease: 'leases',
  user: 'users',
  'dest-user': 'users',
  'peer-urls': 'peerUrls',
  prefix: 'keys',
  'dest-prefix': 'keys',
};

/** Candidates for each positional argument, by command. */
const ARGUMENTS: Readonly<Record<string, readonly CandidateSource[]>> = {
  get: ['keys', 'keys'],
  put: ['keys'],
  del: ['keys', 'keys'],
  watch: ['keys', 'keys'],
  'lease revoke': ['leases'],
  'lease timetolive': ['leases'],
  'lease keep-alive': ['leases'],
  'member remove': ['members'],
  'member update': ['members'],
  'member promote': ['members'],
  'move-leader': ['members'],
  'make-mirror': ['endpoints'],
  'user delete': ['users'],
  'user get': ['users'],
  'user passwd': ['users'],
  'user grant-role': ['users', 'roles'],
  'user revoke-role': ['users', 'roles'],
  'role delete': ['roles'],
  'role get': ['roles'],
  'role grant-permission': ['roles', ['read', 'readwrite', 'write'], 'keys', 'keys'],
  'role revoke-permission': ['roles', 'keys', 'keys'],
  completion: [['bash', 'fish', 'powershell', 'zsh']],
  'downgrade enable': [['3.5']],
  'downgrade validate': [['3.5']],
};

/** Programs offered at the prompt in addition to etcdctl's commands. */
const PROGRAMS = ['clear', 'curl', 'etcdctl', 'fault', 'history'];

/**
 * Completes the word at the cursor.
 *
 * @param cursor a position in the line; the text after it is ignored
 * @param known the cluster data fetched so far; the caller fetches the result's `query` and calls again
 */
export function complete(line: string, cursor: number, known: CompletionData): Completion {
  const from = wordStart(line, cursor);
  const before = tokenize(escapeFaultOperators(line.slice(0, from)), () => '');
  const typed = readWord(line.slice(from, cursor));
  if (!before.ok || typed === undefined) return { from, to: cursor, candidates: [], query: undefined };
  const { words } = before.value;
  if (words[0] === 'fault' && known.faultWords === undefined)
    return { from, to: cursor, candidates: [], query: { kind: 'faultWords', prefix: typed } };
  const suggestions: Candidates =
    words[0] === 'fault'
      ? { source: known.faultWords?.(words.slice(1)) }
      : words[0] === 'curl'
        ? suggestUrls(typed, known)
        : candidatesFor(words, typed);
  const { source, head = '' } = suggestions;
  const available = source === undefined ? [] : typeof source === 'string' ? known[source] : source;
  const rest = typed.slice(head.length);
  const labels = source === 'members' ? known.memberNames : undefined;
  const fits = (candidate: string) => candidate.startsWith(rest) || labels?.get(candidate)?.startsWith(rest) === true;
  const isReadAsFlag = (candidate: string) => suggestions.position?.slot === 'argument' && /^-./.test(candidate);
  const fitting = [...new Set(available.filter((candidate) => fits(candidate) && head + candidate !== ''))];
  const candidates = (suggestions.isOrdered === true ? fitting : fitting.sort(byText))
    .slice(0, MAX_CANDIDATES)
    .map((candidate) => (isReadAsFlag(candidate) ? '-- ' : '') + quoteAfter(head, candidate));
  return {
    from,
    to: cursor,
    candidates,
    query: typeof source === 'string' ? { kind: source, prefix: rest } : undefined,
    labels,
    position: suggestions.position,
  };
}

/** Returns the longest common prefix of the candidates. */
export function commonPrefix(candidates: readonly string[]): string {
  const [first = '', ...others] = candidates;
  let length = first.length;
  for (const other of others) while (length > 0 && !other.startsWith(first.slice(0, length))) length--;
  // Do not split a surrogate pair.
  return /[\ud800-\udbff]$/.test(first.slice(0, length)) ? first.slice(0, length - 1) : first.slice(0, length);
}

/** The candidates for a position. `head` is the typed part that precedes them: a flag's name, or earlier list elements. */
interface Candidates {
  readonly source: CandidateSource | undefined;
  readonly head?: string;
  /** Keep the candidates' order instead of sorting them. */
  readonly isOrdered?: boolean;
  readonly position?: CommandPosition;
}

function candidatesFor(line: readonly string[], typed: string): Candidates {
  const isFirst = line.length === 0;
  if (isFirst && typed.startsWith('ETCDCTL_')) return { source: GLOBAL_FLAGS.map((spec) => `${variableOf(spec.name)}=`) };
  const words = line[0] === 'etcdctl' ? line.slice(1) : line;
  const found = findCommand(words.map(utf8Encode));
  if (!found.ok) return { source: undefined };
  const { path, words: rest } = found.value;
  const specs = [...visibleFlags(path), HELP_FLAG];
  const command = path.at(-1) ?? ROOT; // a path is never empty
  const name = command === ROOT ? '' : commandName(path);
  const parsed = parseFlags(specs, rest);
  const argumentCount = parsed.ok ? parsed.value.args.length : 0;
  const flags = specs
    .map(spellingsOf)
    .filter((spellings) => rest.some((word) => spellings.includes(word.split('=')[0] ?? '')))
    .flat();
  const at = (slot: CommandPosition['slot'], candidates: Candidates): Candidates => ({
    ...candidates,
    position: { name, command, slot, argumentCount, flags },
  });
  if (!rest.includes('--')) {
    const awaiting = flagAwaitingValue(rest.at(-1), specs);
    if (awaiting !== undefined) return at('flag', suggestValue(awaiting, '', typed));
    if (typed.startsWith('-')) return at('flag', suggestFlags(specs, flags, typed));
  }
  if (command.children.length > 0) {
    const names = command.children.map((child) => child.name);
    return argumentCount > 0 ? { source: undefined } : at('argument', { source: isFirst ? [...names, ...PROGRAMS] : names });
  }
  if (!parsed.ok || boolFlag(parsed.value, HELP_FLAG)) return { source: undefined };
  const source = name === 'help' ? childrenNamed(rest) : ARGUMENTS[name]?.[argumentCount];
  // No flag can follow `--`.
  return rest.includes('--') ? { source } : at('argument', { source });
}

function spellingsOf({ name, shorthand }: FlagSpec): readonly string[] {
  return shorthand ? [`--${name}`, `-${shorthand}`] : [`--${name}`];
}

/** Completes member addresses for curl, and after an address, its HTTP paths. */
function suggestUrls(typed: string, known: CompletionData): Candidates {
  const host = /^(?:http:\/\/)?[^/]+(?=\/)/.exec(typed)?.[0];
  if (host === undefined || typed.startsWith('-')) return typed.startsWith('-') ? { source: undefined } : { source: urlsOf(known) };
  return { source: [...STATUS_ENDPOINTS.keys(), ...[...UNARY_METHODS.keys()].map((path) => `/v3${path}`)], head: host };
}

function urlsOf({ endpoints }: CompletionData): string[] {
  return endpoints.flatMap((endpoint) => [`${endpoint}/`, `http://${endpoint}/`]);
}

/** Completes `help lease ` with the subcommands of `lease`. */
function childrenNamed(topic: readonly string[]): readonly string[] {
  const found = findCommand(topic);
  return found.ok ? (found.value.path.at(-1) ?? ROOT).children.map((child: CommandSpec) => child.name) : [];
}

/** Returns the flag that `word` names if that flag takes the next word as its value. */
function flagAwaitingValue(word: string | undefined, specs: readonly FlagSpec[]): FlagSpec | undefined {
  if (word === undefined || word.includes('=')) return undefined;
  const spec = word.startsWith('--')
    ? specs.find((one) => one.name === word.slice(2))
    : word.startsWith('-') && word.length === 2
      ? specs.find((one) => one.shorthand === word.charAt(1))
      : undefined;
  return spec?.kind === 'bool' ? undefined : spec;
}

/** Completes unused flags, with `=` if they take a value. After the `=`, completes the value. */
function suggestFlags(specs: readonly FlagSpec[], used: readonly string[], typed: string): Candidates {
  const equals = typed.indexOf('=');
  if (equals > 0) {
    const spec = specs.find((one) => `--${one.name}` === typed.slice(0, equals));
    return spec === undefined ? { source: undefined } : suggestValue(spec, typed.slice(0, equals + 1), typed);
  }
  const isOpen = (spec: FlagSpec) => !used.includes(`--${spec.name}`) || spec.kind === 'list';
  // The command's own flags come before the global ones.
  return { source: specs.filter(isOpen).map((spec) => `--${spec.name}${spec.kind === 'bool' ? '' : '='}`), isOrdered: true };
}

/** @param head the flag with its `=`, where its value is part of the same word */
function suggestValue(spec: FlagSpec, head: string, typed: string): Candidates {
  if (spec.kind === 'bool') return { source: ['false', 'true'], head };
  const comma = spec.kind === 'list' ? typed.lastIndexOf(',') + 1 : 0;
  return { source: VALUES[spec.name], head: typed.slice(0, Math.max(head.length, comma)) };
}

/** Returns the start of the word at or just before the cursor. Quoted spaces do not end a word. */
function wordStart(line: string, cursor: number): number {
  let start: number | undefined;
  let quote: string | undefined;
  for (let i = 0; i < cursor; i++) {
    const char = line.charAt(i);
    if (quote === undefined && /[ \t\r\n]/.test(char)) {
      start = undefined;
      continue;
    }
    start ??= i;
    if (char === '\\' && quote !== "'") i++;
    else if (quote === undefined && (char === "'" || char === '"')) quote = char;
    else if (char === quote) quote = undefined;
  }
  return start ?? cursor;
}

/** Unquotes a partly typed word whose quote may still be open; undefined if it is not a single plain word. */
function readWord(raw: string): string | undefined {
  for (const end of ['', "'", '"']) {
    const tokens = tokenize(raw + end);
    if (!tokens.ok || tokens.value.assignments.length > 0) continue;
    const { words } = tokens.value;
    return words.length > 1 ? undefined : (words[0] ?? '');
  }
  return undefined;
}

/** Joins and quotes a completed word. A leading `--flag=` or `NAME=` stays unquoted. */
function quoteAfter(head: string, candidate: string): string {
  if (/^(?:--[a-z-]+=?|ETCDCTL_[A-Z_]+=)$/.test(head + candidate)) return head + candidate;
  const name = /^--[a-z-]+=/.exec(head)?.[0] ?? '';
  return name + quoteWord(head.slice(name.length) + candidate);
}
