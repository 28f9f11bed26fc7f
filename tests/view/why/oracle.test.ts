/**
 * Asks about every kind of subject in seeded random runs. Each gets an answer in both languages, its chain ends at a root, and what
 * it cites is true of the members' own state (`claims.ts`). For 200 runs:
 *
 *     TEST_SCALE=200 npm run test:unit -- tests/view/why/oracle.test.ts
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { assert, below, createPrng, pick } from '../../../src/base/index.ts';
import { type CausalEvent, eventLogOf, type InlineRun, SECOND } from '../../../src/sim/index.ts';
import { answerWhy, type Reason, type WhyAnswer, type WhySubject } from '../../../src/view/index.ts';
import { scaled, seedsOf } from '../../scale.ts';
import { randomRun } from '../../sim/causality/randomRun.ts';
import { sourceOf } from './answerLines.ts';
import { CLAIMS, type Instant } from './claims.ts';
import { simulate, stateOf } from './memberStates.ts';
import { TEXTS } from './texts.ts';

const DURATION = 14 * SECOND;
const ROOTS: readonly string[] = [
  'start',
  'action',
  'cancelAction',
  'electionTimer',
  'followerTimeout',
  'candidateTimeout',
  'repeatedTimeouts',
  'heartbeatTimer',
  'tick',
  'checkQuorum',
];

const kindOf = (reason: Reason): string => (reason.type === 'decided' ? reason.use.rule : reason.type);

type Question = readonly [time: number, subject: WhySubject];

/** The questions that an event suggests, and its kind for sampling. */
function questionsAbout(event: CausalEvent, later: number): readonly [kind: string, ...Question[]] {
  const own: Question = [event.at + 1, { type: 'event', ref: event }];
  switch (event.kind) {
    case 'role': {
      const { member, reason, after, config } = event;
      const rivals = reason === 'elected' ? config.voters.filter((other) => other !== member && other !== 0) : [];
      const elections = rivals.map((other): Question => [later, { type: 'election', term: after.term, other }]);
      return [reason, own, [event.at + 1, { type: 'role', member }], [later, { type: 'term', member }], ...elections];
    }
    case 'stop':
      return [event.reason, own, [later, { type: 'role', member: event.member }]];
    case 'vote':
      return [`${event.outcome} ${event.check.type}`, own];
    case 'receive':
      return [event.check.type, own];
    case 'loss':
      return [`loss ${event.reason}`, [later, { type: 'flight', flight: event.flight, sentAt: event.sent.at }]];
    case 'append':
      return [`append ${event.isLeader}`, own, [later, { type: 'entry', term: event.term, index: event.index }]];
    case 'truncate': {
      const entry: WhySubject = { type: 'entry', term: event.removed[0]?.term ?? 0, index: event.index };
      return ['truncate', own, [event.at, entry], [later, entry]];
    }
    case 'request':
      return [`request ${event.request.type}`, [later, { type: 'call', call: event.call }]];
    case 'end': {
      const call: WhySubject = { type: 'call', call: event.call };
      return event.outcome.type === 'timeout' ? ['timeout', [event.at, call], [later, call]] : [event.outcome.type, [later, call]];
    }
    case 'delivery': {
      const [first] = event.response.type === 'watch' ? event.response.events : [];
      return first
        ? ['watch', [later, { type: 'watchEvent', call: event.call, revision: first.kv.modRevision }]]
        : ['delivery', own];
    }
    default:
      return [event.kind === 'timer' ? event.timer : event.kind, own];
  }
}

/** The questions about one event of each kind, in order of time. */
function drawQuestions(events: readonly CausalEvent[], end: number, seed: number): Question[] {
  const prng = createPrng(seed, 'questions');
  const byKind = new Map<string, Question[][]>();
  for (const [i, event] of events.entries()) {
    // A leader that resumes can append an entry and lose it in one instant, so there is nothing to ask about just before.
    const isOwnAppend = (other: CausalEvent) => other.kind === 'append' && other.isLeader && other.at === event.at;
    if (event.kind === 'truncate' && events.slice(0, i).some(isOwnAppend)) continue;
    const later = Math.min(end, event.at + 1 + below(prng, 10 ** (4 + below(prng, 3))));
    const [kind, ...questions] = questionsAbout(event, later);
    byKind
      .set(kind, byKind.get(kind) ?? [])
      .get(kind)
      ?.push(questions);
  }
  return [...byKind.values()].flatMap((all) => pick(prng, all)).sort(([a], [b]) => a - b);
}

/** A description of what is false; undefined if all is true. */
function refute(reason: Reason, asOf: number, runAt: (time: number) => InlineRun): string | undefined {
  const time = 'occurredAt' in reason ? reason.occurredAt : asOf;
  const stateAt = (at: number) => (member: number) => {
    const state = stateOf(runAt(at), member);
    assert(state !== undefined, 'the cited member has a process', { member, at });
    return state;
  };
  const instant: Instant = { time, run: runAt(time), runAt, before: stateAt(time), after: stateAt(time + 1) };
  // The table has a function for each type, which the type checker cannot correlate with the reason's own type.
  const claimsOf = CLAIMS[reason.type] as ((reason: Reason, instant: Instant) => readonly boolean[]) | undefined;
  try {
    const claims = claimsOf?.(reason, instant) ?? [];
    return claims.includes(false) ? `claim ${claims.indexOf(false)} of ${JSON.stringify(reason)} at ${time}` : undefined;
  } catch (error) {
    return `${error} in ${JSON.stringify(reason)}`;
  }
}

/**
 * The instants, as `member:time`, in which a member handled several inputs or stopped. Its state within them cannot be read from
 * outside.
 */
function crowdedInstants(events: readonly CausalEvent[]): Set<string> {
  const once = new Set<string>();
  const twice = new Set<string>();
  for (const event of events) {
    const isLocal = event.kind === 'fsync' || event.kind === 'arrival' || event.kind === 'stop';
    const member = event.kind === 'receive' ? event.to : isLocal ? event.member : 0;
    const key = `${member}:${event.at}`;
    if (member !== 0) (once.has(key) || event.kind === 'stop' ? twice : once).add(key);
  }
  return twice;
}

function isObservable(reason: Reason, crowded: ReadonlySet<string>): boolean {
  if (!('occurredAt' in reason)) return true;
  const member = 'member' in reason ? reason.member : reason.type === 'received' ? reason.to : 0;
  return !crowded.has(`${member}:${reason.occurredAt}`);
}

function wordingProblems({ question, summary, statements, chain }: WhyAnswer): string[] {
  return Object.entries(TEXTS).flatMap(([language, texts]) =>
    [
      texts.question(question),
      texts.answer(summary),
      ...statements.map(texts.explanation),
      ...chain.map(({ reason }) => texts.summary(reason)),
    ].filter((text) => /undefined|NaN|\[object|\bn0\b| {2}/.test(text) || !(language === 'zh' ? /[。？]$/ : /[.?]$/).test(text)),
  );
}

/** Compares the evidence about an entry or an election with the members' own logs and votes. */
function evidenceProblems(
  { evidence }: WhyAnswer,
  subject: WhySubject,
  time: number,
  runAt: (time: number) => InlineRun,
): string[] {
  const falseRows = <Row>(rows: readonly Row[], isTrue: (row: Row) => boolean) =>
    rows.filter((row) => !isTrue(row)).map((row) => `false evidence ${JSON.stringify(row)}`);
  if (evidence.type === 'ballots' && subject.type === 'role') {
    const term = stateOf(runAt(time), subject.member)?.term;
    return falseRows(evidence.rows, ({ member, vote }) => {
      const state = stateOf(runAt(time), member);
      return state === undefined || state.term !== term || (vote === subject.member) === (state.vote === subject.member);
    });
  }
  if (subject.type !== 'entry') return [];
  /** Undefined if the member is down, or has compacted the entry. */
  function has(member: number, at: number): boolean | undefined {
    const state = stateOf(runAt(at), member);
    if (state === undefined || subject.type !== 'entry') return undefined;
    const term = state.termAt(subject.index);
    return !term && state.last.index >= subject.index ? undefined : term === subject.term;
  }
  if (evidence.type === 'replicas')
    return falseRows(evidence.rows, ({ member, state }) => has(member, time) !== (state === 'missing'));
  return falseRows(evidence.type === 'events' ? evidence.rows : [], ({ at, reason }) => {
    if (reason.type === 'onDisks') return reason.stored.members.every((member) => has(member, at + 1) !== false);
    if (reason.type === 'overwritten') return reason.members.every((member) => !has(member, at + 1));
    return reason.type !== 'wonWithout' || !has(reason.leader, at + 1);
  });
}

function problemsOf(seed: number, checked: Set<string>): string[] {
  const { history } = randomRun(seed, DURATION);
  const runAt = simulate(history);
  const seen = new Set<string>();
  const end = history.run.kernel.now;
  const events = [...eventLogOf(history).between(0, end)];
  const crowded = crowdedInstants(events);
  return drawQuestions(events, end, seed).flatMap(([time, subject]) => {
    const answer = answerWhy(sourceOf(history), time, subject, true);
    const label = `seed ${seed}, ${JSON.stringify(subject.type === 'event' ? subject.ref.id : subject)} at ${time}`;
    if (answer === undefined || answer.statements.length === 0) return [`${label}: no answer`];
    const problems = [...wordingProblems(answer), ...evidenceProblems(answer, subject, time, runAt)];
    const root = (answer.chain.at(-1) ?? answer.statements[0])?.reason;
    if (root === undefined || !ROOTS.includes(kindOf(root))) problems.push(`the chain ends at ${root && kindOf(root)}`);
    const cited = [...answer.statements, ...answer.chain.slice(0, 3).map(({ reason }) => ({ reason, asOf: undefined }))];
    for (const { reason, asOf = time } of cited) {
      const key = JSON.stringify([reason, 'occurredAt' in reason || asOf]);
      if (seen.has(key) || !(reason.type in CLAIMS) || !isObservable(reason, crowded)) continue;
      seen.add(key);
      checked.add(kindOf(reason));
      const problem = refute(reason, asOf, runAt);
      if (problem !== undefined) problems.push(problem);
    }
    return problems.map((problem) => `${label}: ${problem}`);
  });
}

it('answers every question in both languages, and cites only what is true', { timeout: scaled(60_000) }, () => {
  const checked = new Set<string>();
  const problems = seedsOf(1).flatMap((seed) => problemsOf(seed, checked));
  expect(problems).toEqual([]);
  expect([...checked]).toEqual(
    expect.arrayContaining(['winElection', 'voteUpToDate', 'lost', 'leaderCommit', 'awaitsAcks', 'noElection']),
  );
});
