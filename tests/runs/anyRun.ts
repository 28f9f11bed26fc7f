/** Arbitrary valid runs, with times in microseconds. */
import * as fc from 'fast-check';
import { type ConsoleLine, type Mark, type MarkText, type SavedRun, TOPICS } from '../../src/runs/index.ts';
import {
  type Action,
  areLogsPossible,
  callText,
  freshScenario,
  type JournalEntry,
  type Scenario,
  SECOND,
} from '../../src/sim/index.ts';
import { anyBytes, anyRequest, anyText } from './anyRequest.ts';

const VERSION_1_TOPICS = TOPICS.filter((topic) => topic !== 'store');

const member = fc.integer({ min: 1, max: 9 });
const moment = fc.integer({ min: 0, max: 600 * SECOND });
const delay = fc.oneof(fc.constantFrom(10_000, 5_000_000), fc.integer({ min: 10_000, max: 10 * SECOND }));
const flag = fc.boolean();
const countUpTo = (max: number) => fc.integer({ min: 1, max });

const links = fc
  .uniqueArray(fc.tuple(member, member), { selector: String, maxLength: 20 })
  .map((pairs) => pairs.filter(([from, to]) => from !== to));
const bothWays = links.map((pairs) => pairs.filter(([a, b]) => a < b).flatMap(([a, b]) => [[a, b] as const, [b, a] as const]));
const anyLinks = fc.oneof(links, bothWays);
const cause = fc.oneof(
  fc.constant('hand' as const),
  member.map((each) => `isolate:${each}` as const),
  countUpTo(99).map((each) => `wall:${each}` as const),
);
const coordinate = fc.integer({ min: -100, max: 10_100 }).map((each) => each / 10_000);

const call = fc
  .record(
    {
      type: fc.constant('call' as const),
      client: countUpTo(5),
      call: fc.constant(0),
      endpoints: fc.oneof(fc.constant([1]), fc.array(fc.integer({ min: 0, max: 9 }), { maxLength: 3 })),
      request: anyRequest,
      timeout: fc.oneof(fc.constantFrom(undefined, 5 * SECOND), fc.integer({ min: 1, max: 10 ** 14 })),
      requireLeader: flag,
      token: anyBytes,
      login: fc.record({ name: anyBytes, password: anyBytes }),
      once: flag,
      text: fc.option(anyText, { nil: undefined }),
    },
    { requiredKeys: ['type', 'client', 'call', 'endpoints', 'request', 'timeout', 'requireLeader', 'text'] },
  )
  .map((action) => ({ ...action, text: action.text ?? callText(action.request) }));

const anyAction: fc.Arbitrary<Action> = fc.oneof(
  { weight: 8, arbitrary: call },
  fc.record({ type: fc.constantFrom('crash' as const, 'restart' as const, 'pause' as const, 'resume' as const), member }),
  fc.record({ type: fc.constant('electionTimeout' as const), members: fc.array(member, { maxLength: 3 }) }),
  fc.record(
    {
      type: fc.constant('cut' as const),
      cause,
      links: anyLinks,
      wall: fc.record({ x1: coordinate, y1: coordinate, x2: coordinate, y2: coordinate }),
    },
    { requiredKeys: ['type', 'cause', 'links'] },
  ),
  fc.record(
    { type: fc.constant('slow' as const), links: anyLinks, latency: countUpTo(10 ** 9) },
    { requiredKeys: ['type', 'links'] },
  ),
  fc.record({ type: fc.constant('heal' as const), cause: fc.oneof(fc.constant('all' as const), cause), links: anyLinks }),
  fc.record({ type: fc.constant('cancel' as const), call: countUpTo(20) }),
);

/** Call numbers are unique but unordered. */
const anyJournal = fc
  .tuple(fc.array(fc.tuple(moment, anyAction), { maxLength: 12 }), fc.boolean())
  .map(([entries, isReversed]): readonly JournalEntry[] => {
    const times = entries.map(([at]) => at).sort((a, b) => a - b);
    return entries.map(([, action], order) => {
      const number = isReversed ? entries.length - order : order + 1;
      return { at: times[order] ?? 0, order, action: action.type === 'call' ? { ...action, call: number } : action };
    });
  });

/** Logs that share the committed prefix `shared`; each member may have more entries. */
const anyLogs = fc
  .tuple(
    fc.integer({ min: 0, max: 4 }),
    fc.array(fc.tuple(fc.integer({ min: 2, max: 5 }), fc.integer({ min: 0, max: 2 }), flag), { maxLength: 3 }),
  )
  .map(([shared, members]) =>
    Object.fromEntries(
      members.map(([term, more, hasVoted], i) => {
        const terms = [...Array<number>(shared).fill(1), ...Array<number>(more).fill(term)];
        return [i + 1, { terms, term: term + i, vote: hasVoted ? 1 : 0, commit: shared }];
      }),
    ),
  );

const anyScenario = fc
  .record(
    {
      seed: fc.integer({ min: 1 - 2 ** 32, max: 2 ** 32 - 1 }),
      members: member,
      epoch: fc.integer({ min: 0, max: 2 ** 41 }),
      latency: delay,
      jitter: fc.integer({ min: 0, max: 9_999 }),
      uneven: fc.dictionary(fc.constantFrom('1>3', '3>1', '2>3'), delay),
      clientLatency: delay,
      diskSync: fc.integer({ min: 0, max: 100_000 }),
      storageWrites: fc.constantFrom('sync' as const, 'async' as const),
      preVote: flag,
      checkQuorum: flag,
      boot: fc.constantFrom('lean' as const, 'etcd' as const),
      snapshotCount: countUpTo(20_000),
      catchUpEntries: fc.integer({ min: 0, max: 9_000 }),
      electionTimeouts: fc.dictionary(fc.constantFrom('1', '2', '9'), fc.array(fc.integer({ min: 10, max: 30 }), { minLength: 1 })),
      logs: anyLogs,
      oneEntry: flag,
      options: fc.record(
        {
          logLevel: fc.constantFrom('debug' as const, 'info' as const),
          autoCompaction: fc.oneof(
            fc.record({ mode: fc.constant('periodic' as const), period: delay }),
            fc.record({ mode: fc.constant('revision' as const), retention: countUpTo(1_000) }),
          ),
          bcryptCost: fc.integer({ min: 4, max: 5 }),
          authTokenTtl: countUpTo(1_000),
          featureGates: fc.constantFrom(['LeaseCheckpoint' as const], []),
        },
        { requiredKeys: [] },
      ),
      quotaBytes: fc.constantFrom(-1, 16_000_000),
      bandwidth: countUpTo(10 ** 9),
      naming: fc.constantFrom('explorer' as const, 'loopback' as const),
    },
    { requiredKeys: [] },
  )
  .map((own): Scenario => {
    const { logs, ...rest } = { ...freshScenario(5, 1), quotaBytes: 0, ...own };
    return logs !== undefined && areLogsPossible({ ...rest, logs }) ? { ...rest, logs } : rest;
  });

const anyMarkText: fc.Arbitrary<MarkText> = fc.oneof(anyText, fc.record({ en: anyText, zh: anyText }));
const of = fc.constantFrom(...VERSION_1_TOPICS);
const anyMark: fc.Arbitrary<Mark> = fc.oneof(
  fc.record({ type: fc.constant('caption' as const), at: moment, text: anyMarkText, of }, { requiredKeys: ['type', 'at', 'text'] }),
  fc.record(
    {
      type: fc.constant('question' as const),
      at: moment,
      text: anyMarkText,
      of,
      answers: fc
        .array(fc.record({ text: anyMarkText, isRight: flag, why: anyMarkText }), { minLength: 1, maxLength: 3 })
        .map((answers) => [...answers, { text: 'yes', isRight: true, why: '' }]),
    },
    { requiredKeys: ['type', 'at', 'text', 'answers'] },
  ),
);
const anyLine: fc.Arbitrary<ConsoleLine> = fc.oneof(
  fc.record(
    {
      at: moment,
      typed: anyText,
      member,
      until: moment,
      exit: fc.constantFrom(0, 1, 255),
      signal: fc.constantFrom('SIGINT' as const, 'SIGKILL' as const),
      calls: fc.array(countUpTo(9), { maxLength: 2 }),
    },
    { requiredKeys: ['at', 'typed', 'exit', 'calls'] },
  ),
  fc.record({ at: moment, read: anyText }),
  fc.record({ at: moment, out: anyText, revision: countUpTo(99) }, { requiredKeys: ['at', 'out'] }),
  fc.record({ at: moment, err: anyText }),
  fc.record({ at: moment, hint: anyText }),
);
const anyTab = fc.record(
  {
    client: countUpTo(9),
    member,
    history: fc.array(anyText, { maxLength: 4 }),
    lines: fc.array(anyLine, { maxLength: 4 }),
    running: fc.record({ line: anyText, calls: fc.array(countUpTo(9), { maxLength: 2 }) }),
  },
  { requiredKeys: ['client', 'member', 'history', 'lines'] },
);
const inOrder = <T extends { readonly at: number }>(each: fc.Arbitrary<T>) =>
  fc.array(each, { maxLength: 3 }).map((moments) => moments.sort((a, b) => a.at - b.at));

export const anyRun: fc.Arbitrary<SavedRun> = fc
  .record({
    title: anyText,
    scenario: anyScenario,
    journal: anyJournal,
    isPlaying: flag,
    offsets: fc.tuple(fc.constantFrom(0, 1, 5 * SECOND), fc.constantFrom(0, 1, 7 * SECOND)),
    tabs: fc.array(anyTab, { maxLength: 3 }),
    marks: inOrder(anyMark),
    digests: inOrder(fc.record({ at: moment, digest: fc.constant('1:0123456789abcdef') })),
  })
  .map(({ isPlaying, offsets: [after, back], tabs, ...rest }): SavedRun => {
    const end = (rest.journal.at(-1)?.at ?? 0) + after;
    const consoles = { tabs, front: Math.max(0, tabs.length - 1), ...(isPlaying ? { isOpen: true } : {}) };
    return { ...rest, end, place: { at: Math.max(0, end - back), isPlaying }, consoles };
  });
