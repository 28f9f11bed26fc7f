/**
 * The table of history queries. The historian dispatches to it by name, and `RunHistory.query` takes its types from it, so a new
 * query is one new entry. The main thread imports only the types.
 */
import { type Bytes, formatHex, keyText, utf8Decode, utf8Encode, ZERO_ID } from '../../base/index.ts';
import type { CompletionData } from '../../console/index.ts';
import type { WatchRequest } from '../../engine/server/index.ts';
import {
  clientHistoryAt,
  digestsAt,
  type History,
  type HistoryPage,
  type HistoryWindow,
  type InvariantReport,
  invariantReport,
  type LaterWrites,
  linesAt,
  type Monitor,
  memberAt,
  memberNames,
  namesAt,
  runAt,
  type SimTime,
  storeAt,
  watchesAt,
  writesAfterSnapshot,
} from '../../sim/index.ts';
import {
  answerWhy,
  clusterOptionEffects,
  entryReport,
  type FoldedHistory,
  findVersion,
  type KeyListing,
  type KeyListingOptions,
  knownKeysAt,
  type LineFilter,
  leasesOf,
  listKeys,
  type MessageDetails,
  messageDetails,
  type OptionEffect,
  type PastLeases,
  type PastLines,
  type PastStore,
  type PastVersion,
  type PastWatch,
  type PastWatches,
  passesFilter,
  rangeKind,
  requestReport,
  storeChartAt,
  type WhyAnswer,
  type WhySubject,
  whySourceOf,
} from '../../view/index.ts';
import { locksOf, watchEventsOf } from './coordinationQueries.ts';
import type { DigestTracker } from './digestTracker.ts';
import { EVENT_QUERIES, loadEventLog } from './eventQueries.ts';
import { RULE_QUERIES } from './ruleQueries.ts';
import { sampleKeys } from './sampleKeys.ts';

/** Limit on the keys in a response; the user finds others by prefix. */
const MAX_KEYS = 400;
const MAX_SAMPLED_KEYS = 100;
const MAX_VERSIONS = 400;
/** Values are truncated to this length; a `get` returns the whole value. */
const MAX_VALUE_LENGTH = 400;

const MAX_LINES = 300;

/** The historian's state, as queries read it. */
export interface QueryContext {
  /** Covers the queried time. In a run that resumed from a checkpoint, it may not reach back to time 0 yet. */
  readonly history: History;
  readonly digests: DigestTracker;
  readonly stateAt: FoldedHistory['stateAt'];
  /** Resolves when `history` reaches back to time 0. A query that reads anything before its own time awaits this first. */
  whenBackfilled(): Promise<void>;
  /** The same run replayed with --log-level debug. Needs a backfilled history. */
  debugHistory(): History;
  /** The invariant monitor. It covers the whole history once that is backfilled. */
  readonly monitor: Monitor;
}

/** Reports the state just before `time`. Its further arguments and its result must survive structured cloning. */
type Query = (context: QueryContext, time: SimTime, ...args: never[]) => unknown;

const QUERIES = {
  ...EVENT_QUERIES,
  ...RULE_QUERIES,
  message: queryMessage,
  knownKeys: knownKeysAt,
  storeChart: storeChartAt,
  keyListing({ history }, time, member: number, options: KeyListingOptions): KeyListing | 'down' {
    const kv = runAt(history, time).hosts.get(member)?.member.kv;
    return kv === undefined ? 'down' : listKeys(kv, options);
  },
  keyVersion({ history }, time, member: number, revision: number, key: Bytes | undefined) {
    const kv = runAt(history, time).hosts.get(member)?.member.kv;
    return kv && findVersion(kv, revision, key);
  },
  /** A member's keys and its state digest. */
  member({ history }, time, member: number): PastMember {
    const { isUp, revision, pairs, digest } = memberAt(history, member, time);
    return {
      isUp,
      revision,
      digest,
      pairs: pairs.map(({ key, value, modRevision, version }) => ({
        key: utf8Decode(key),
        value: utf8Decode(value),
        modRevision,
        version,
      })),
    };
  },
  /** A member's keys that start with `prefix`, with their uncompacted versions. For scripts. */
  store({ history }, time, member: number, prefix: string): PastStore {
    const limits = { prefix: utf8Encode(prefix), maxKeys: MAX_KEYS, maxVersions: MAX_VERSIONS };
    const { histories, ...store } = storeAt(history, member, time, limits);
    const keys = histories.map(({ key, versions, isTruncated }) => ({
      key: utf8Decode(key),
      versions: versions.map(
        ({ createRevision, modRevision, version, value, lease }): PastVersion => ({
          createRevision,
          modRevision,
          version,
          value: utf8Decode(value.slice(0, MAX_VALUE_LENGTH)),
          lease: lease === ZERO_ID ? '' : formatHex(lease),
        }),
      ),
      isCut: isTruncated,
    }));
    return { ...store, keys };
  },
  /** The watches that the members hold, and those that have ended. */
  watches({ history }, time): PastWatches {
    const { open, away, ended } = watchesAt(history, time);
    return { open: open.map(displayWatch), away: away.map(displayWatch), ended: ended.map(displayWatch) };
  },
  /** The latest events that each of these watches has received. */
  async watchEvents({ history, whenBackfilled }, time, calls: readonly number[]) {
    await whenBackfilled();
    return watchEventsOf(history, time, calls);
  },
  /** The holders and waiters of the locks and elections in a member's store. */
  async locks({ history, whenBackfilled }, time, member: number) {
    await whenBackfilled();
    return locksOf(history, time, member);
  },
  /** The leases, by the leader's clock. */
  leases: ({ history }, time): PastLeases => leasesOf(history, time),
  /**
   * The keys that start with `prefix`, leases, members, users and roles that a member knows. `isSample`: a sample of all those
   * keys, not the first ones.
   */
  names({ history }, time, member: number, prefix: string, isSample?: boolean): PastNames {
    const { keys, leases, members, users, roles } = namesAt(history, member, time, utf8Encode(prefix), isSample ? 0 : MAX_KEYS);
    return {
      keys: (isSample ? sampleKeys(keys, MAX_SAMPLED_KEYS) : keys).map(utf8Decode),
      // Formatted as etcdctl prints them: lease ids keep their leading zeros.
      leases: [...leases],
      members: members.map(formatHex),
      memberNames: namesById(history),
      users: users.map(utf8Decode),
      roles: roles.map(utf8Decode),
    };
  },
  /** The latest lines of a member's server log that pass the filter, from the process that was running then. */
  async logLines({ history, whenBackfilled, debugHistory }, time, member: number, filter: LineFilter): Promise<PastLines> {
    const isDebug = filter.level === 'debug';
    if (isDebug) await whenBackfilled();
    const names = namesById(history);
    const passing = linesAt(isDebug ? debugHistory() : history, member, time).filter((line) => passesFilter(line, filter, names));
    return { lines: passing.slice(-MAX_LINES), earlier: Math.max(0, passing.length - MAX_LINES), names };
  },
  /** A log entry's content and result. `conflictingTerms`: terms that may have another entry at its index. */
  async entry({ history, whenBackfilled }, time, term: number, index: number, conflictingTerms: readonly number[]) {
    await whenBackfilled();
    return entryReport(history, time, term, index, conflictingTerms);
  },
  /** A client request's outcome, and where its time went. */
  async request({ history, whenBackfilled }, time, call: number) {
    await whenBackfilled();
    return requestReport(history, time, call);
  },
  /** The state of each invariant, availability, baselines and panics. */
  async invariants({ history, whenBackfilled, monitor }, time): Promise<InvariantReport> {
    await whenBackfilled();
    return invariantReport(monitor, runAt(history, time));
  },
  /** A window of the clients' operations, with their linearization points or the first set that has no valid order. */
  async clientHistory({ whenBackfilled, monitor }, time, window: HistoryWindow): Promise<HistoryPage> {
    await whenBackfilled();
    return clientHistoryAt(monitor.clients, time, window);
  },
  /** The acknowledged writes that a snapshot file lacks; undefined if this cluster has not saved it. */
  async writesAfterSnapshot({ whenBackfilled, monitor }, time, fileId: string): Promise<LaterWrites | undefined> {
    await whenBackfilled();
    return writesAfterSnapshot(monitor.clients, time, fileId);
  },
  /** Each member's state digest, by ordinal - 1; '' for a stopped one. */
  digests: ({ history }, time): readonly string[] => digestsAt(history, time),
  /** The digest of the stores and of all client responses so far, for comparing a run across releases. */
  async resultDigest({ history, digests, whenBackfilled }, time): Promise<string> {
    await whenBackfilled();
    return digests.at(history, time);
  },
  /** The answer to a question about the run; undefined if its subject does not exist yet. */
  async why({ history, stateAt, whenBackfilled }, time, subject: WhySubject, wholeChain: boolean): Promise<WhyAnswer | undefined> {
    await whenBackfilled();
    return answerWhy(whySourceOf({ history, stateAt }), time, subject, wholeChain);
  },
  /** Where PreVote or CheckQuorum makes the members behave unlike Figure 2. */
  async optionEffects({ history, stateAt, whenBackfilled }, time): Promise<readonly OptionEffect[]> {
    await whenBackfilled();
    return clusterOptionEffects(whySourceOf({ history, stateAt }), time);
  },
} satisfies Record<string, Query>;

type Queries = typeof QUERIES;
export type QueryName = keyof Queries;
/** A query's arguments after the time. */
export type QueryArgs<N extends QueryName> = Parameters<Queries[N]> extends [unknown, SimTime, ...infer Args] ? Args : never;
export type QueryResult<N extends QueryName> = Awaited<ReturnType<Queries[N]>>;

/** Throws if there is no such query. */
export function runQuery(context: QueryContext, name: string, time: SimTime, args: readonly unknown[]): unknown {
  if (!Object.hasOwn(QUERIES, name)) throw new Error(`unknown history query: ${name}`);
  const query: Query = QUERIES[name as QueryName]; // checked above
  return query(context, time, ...(args as never[])); // `RunHistory.query` checks the types of the arguments
}

/** The names that existed at a past moment, each list sorted; ids are formatted as etcdctl prints them. */
type PastNames = Omit<CompletionData, 'endpoints' | 'peerUrls'>;

/** A member's store at a past moment. */
interface PastMember {
  readonly isUp: boolean;
  readonly revision: number;
  /** In byte order of the key; keys and values are decoded as UTF-8. */
  readonly pairs: readonly {
    readonly key: string;
    readonly value: string;
    readonly modRevision: number;
    readonly version: number;
  }[];
  readonly digest: string;
}

function namesById(history: History): Map<string, string> {
  return new Map([...memberNames(history)].map(([id, name]) => [formatHex(id), name]));
}

/** Replaces a watch's request with display fields. */
function displayWatch<W extends { readonly request: WatchRequest }>({
  request,
  ...watch
}: W): Omit<W, 'request'> & WatchDisplayFields {
  const { key, rangeEnd, startRevision, noPut, noDelete, prevKv } = request;
  return {
    ...watch,
    key: keyText(key),
    range: rangeKind(request),
    rangeEnd: keyText(rangeEnd),
    startRevision,
    noPut,
    noDelete,
    prevKv,
  };
}

type WatchDisplayFields = Pick<PastWatch, 'key' | 'range' | 'rangeEnd' | 'startRevision' | 'noPut' | 'noDelete' | 'prevKv'>;

/** Undefined if the run has no such message, as when it was selected in another branch. */
async function queryMessage(
  context: Parameters<typeof loadEventLog>[0],
  time: SimTime,
  id: number,
  sentAt: SimTime,
): Promise<MessageDetails | undefined> {
  const log = await loadEventLog(context);
  const flight = log.flightOf(id, sentAt);
  const { places } = context.history.run.kernel;
  return flight?.message.at === sentAt ? messageDetails(flight, time, (member) => places.get(member) ?? 0, log) : undefined;
}
