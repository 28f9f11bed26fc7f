/**
 * Checks the causal event log of random runs against a separate simulation of the same run. For 200 runs:
 * `TEST_SCALE=100 npx vitest run tests/sim/causality/oracle.test.ts`.
 *
 * @module-tag long
 */
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { createEventLog } from '../../../src/sim/causality/index.ts';
import {
  advance,
  advanceInline,
  bootHost,
  type CausalEvent,
  cloneInlineRun,
  createInlineRun,
  type EventLog,
  eventLogOf,
  eventRefOfRow,
  type History,
  ROW_KIND,
  runHost,
  SECOND,
  type Work,
} from '../../../src/sim/index.ts';
import { scaled, seedsOf } from '../../scale.ts';
import { checkProblems } from './checkOracle.ts';
import { type RandomRun, randomRun } from './randomRun.ts';

const SEEDS = seedsOf(1);

/** The kinds of event that may cause each kind; `none`: it may be a root. */
const CAUSES: Partial<Record<CausalEvent['kind'], string>> = {
  start: 'none',
  action: 'none',
  boot: 'start action',
  stop: 'action apply peerReceive boot',
  timer: 'none action boot receive role vote arrival',
  receive: 'message',
  peerReceive: 'peerMessage',
  loss: 'action stop message peerMessage',
  notice: 'start action stop loss boot',
  role: 'boot timer receive vote fsync role',
  vote: 'receive',
  append: 'proposal receive role boot apply',
  truncate: 'receive',
  fsync: 'append snapshot role boot',
  commit: 'receive fsync config boot',
  apply: 'commit boot',
  snapshot: 'receive apply boot',
  leaseExpiry: 'apply arrival peerReceive readConfirmed timer',
  request: 'action failure timer',
  requestLoss: 'stop request',
  arrival: 'request',
  readConfirmed: 'receive readIndex fsync',
  delivery: 'response',
  failure: 'response requestLoss stop action',
  end: 'response failure timer action delivery',
};

/** The messages that the members were given, by message id, from a driver without observers. */
function deliveredMessages({ run }: History): Map<number, unknown> {
  const { scenario, journal, now } = run.kernel;
  const { kernel, hosts } = createInlineRun(scenario, { journal });
  const delivered = new Map<number, unknown>();
  const execute = (work: Work) => {
    if (work.type === 'stop') return undefined;
    if (work.type === 'boot') {
      const { host, result } = bootHost(work.config, work.records, work.at);
      if (host !== undefined) hosts.set(work.config.ordinal, host);
      return result;
    }
    const host = hosts.get(work.member);
    const result = host && runHost(host, work.until, work.deliveries);
    for (const delivery of work.deliveries.slice(0, result?.handled))
      if ('message' in delivery.input && 'ref' in delivery) delivered.set(Number(delivery.ref), delivery.input.message);
    return result;
  };
  const steps = advance(kernel, now, 'oneByOne');
  for (let step = steps.next(); step.done !== true;) step = steps.next(step.value.map(execute));
  return delivered;
}

function* causeProblems(events: readonly CausalEvent[]): Generator<string> {
  // A cause precedes its effect in the list, so every chain ends and none loops.
  const earlier = new Map<string, CausalEvent>();
  for (const event of events) {
    const cause = event.cause && earlier.get(event.cause.id);
    const allowed = CAUSES[event.kind]?.split(' ');
    const isAllowed = allowed === undefined ? cause && cause.kind !== 'start' : allowed.includes(cause?.kind ?? 'none');
    if (earlier.has(event.id)) yield `${event.id} is not unique`;
    if (cause === undefined || cause?.at !== event.cause?.at) yield `${event.id}: ${event.cause?.id} is no earlier event`;
    else if (!isAllowed) yield `${event.id} is caused by ${cause?.id}`;
    earlier.set(event.id, event);
    if (!cause) continue;
    const isWrong =
      (event.kind === 'apply' && cause.kind === 'commit' && !(cause.previous < event.index && event.index <= cause.index)) ||
      (event.kind === 'apply' && cause.kind === 'boot' && event.index > cause.state.commit) ||
      ('flight' in event && event.kind.endsWith('eceive') && cause.id !== `message:${event.flight}`) ||
      ('call' in event && 'call' in cause && event.call !== cause.call && event.kind !== 'response' && event.call > 0) ||
      (event.kind === 'message' && event.origin.id === 'start') ||
      (event.kind === 'fsync' && cause.kind === 'boot' && event.startedAt > cause.at) ||
      (event.kind === 'leaseExpiry' &&
        event.expiredAt - cause.at - event.ttl * 1e6 !== (cause.kind === 'apply' && !cause.entry?.data ? 1e6 : 0));
    if (isWrong) yield `${event.id} does not follow from ${cause.id}`;
  }
}

function* rowProblems({ rows }: RandomRun, log: EventLog): Generator<string> {
  const exact: number[] = (
    ['action', 'boot', 'stop', 'apply', 'refusal', 'send', 'lost', 'call', 'answer', 'drop', 'receive', 'end'] as const
  ).map((kind) => ROW_KIND[kind]);
  for (const row of rows) {
    const ref = eventRefOfRow(row);
    const event = ref && log.get(ref);
    if (ref === undefined) continue;
    const isReplayed = row.kind === ROW_KIND.apply && event?.kind === 'apply' && event.entry === undefined;
    const isExact = (exact.includes(row.kind) && !isReplayed) || row.kind === ROW_KIND.role || row.kind === ROW_KIND.commit;
    if (event === undefined || (isExact && event.id !== ref.id)) yield `row ${ref.id} names ${event?.id}`;
  }
}

/** The queries that skip windows must find what a scan of all events finds. */
function* queryProblems({ history, calls }: RandomRun, events: readonly CausalEvent[], log: EventLog): Generator<string> {
  const { now } = history.run.kernel;
  const missing = (wanted: readonly CausalEvent[], found: readonly CausalEvent[]) =>
    wanted.filter(({ id }) => !found.some((event) => event.id === id)).map(({ id }) => id);
  const fates = new Map(events.flatMap((event) => ('flight' in event && !('origin' in event) ? [[event.flight, event]] : [])));
  for (const [position, event] of events.entries()) {
    if (event.kind === 'message' && position % 5 === 0) {
      const flight = log.flightOf(event.flight);
      if ((flight?.receive ?? flight?.loss)?.id !== fates.get(event.flight)?.id) yield `the fate of ${event.id}`;
    } else if (event.kind === 'message' && event.message.type.endsWith('VoteResp')) {
      const receipt = log.chainOf(event.origin, 2)[1];
      const replies = receipt?.kind === 'receive' ? (log.flightOf(receipt.flight)?.replies ?? []) : [];
      if (missing([event], replies).length > 0) yield `${event.id} is no reply`;
    } else if (event.kind === 'append' && event.isLeader) {
      const { term, index } = event;
      const wanted = events.filter((other) =>
        other.kind === 'append' || other.kind === 'truncate'
          ? ('removed' in other ? other.removed : other.entries).some((entry) => entry.term === term && entry.index === index)
          : other.kind === 'commit' && other.isLeader && other.term === term && other.index === index,
      );
      for (const id of missing(wanted, log.eventsOfEntry(term, index))) yield `entry ${term}.${index} lacks ${id}`;
    } else if (event.kind === 'role') {
      const next = events.find((other, at) => at > position && other.kind === 'role' && other.member === event.member)?.at ?? now;
      if (next > event.at && log.lastRoleChange(event.member, next, 'any')?.id !== event.id)
        yield `${event.id} is not the last change`;
      if (event.reason !== 'boot' && missing([event], log.eventsOfTerm(event.after.term)).length > 0)
        yield `its term lacks ${event.id}`;
    }
  }
  for (let call = 1; call <= calls; call++) {
    const own = events.filter((event) => 'call' in event && event.call === call);
    const end = own.find(({ kind }) => kind === 'end');
    if (end === undefined) continue;
    const wanted = end.at - (own[0]?.at ?? 0) < 2e6 ? own.slice(0, own.indexOf(end) + 1) : [end];
    for (const id of missing(wanted, log.eventsOfCall(call))) yield `call ${call} lacks ${id}`;
  }
}

test('the event logs of random runs', { timeout: scaled(60_000) }, () => {
  const problems: string[] = [];
  const counts: Record<string, number> = {};
  for (const seed of SEEDS) {
    const run = randomRun(seed, 13 * SECOND);
    const { history } = run;
    const { now } = history.run.kernel;
    const log = eventLogOf(history);
    const events = [...log.between(0, now)];
    const found = [
      ...causeProblems(events),
      ...rowProblems(run, log),
      ...queryProblems(run, events, log),
      ...checkProblems(events, log),
    ];

    const delivered = deliveredMessages(history);
    for (const event of events) {
      const name = event.kind === 'receive' ? event.check.type : event.kind;
      counts[name] = (counts[name] ?? 0) + 1;
      if (event.kind !== 'receive' && event.kind !== 'peerReceive') continue;
      const sent = event.cause && log.get(event.cause);
      const copies = [event.message, sent && 'origin' in sent && sent.message];
      if (!copies.every((copy) => isDeepStrictEqual(copy, delivered.get(event.flight)))) found.push(`the fields of ${event.id}`);
      delivered.delete(event.flight);
    }
    for (const flight of delivered.keys()) found.push(`message ${flight} has no receipt`);

    // Short windows, each replayed from a checkpoint, must give the same events as one replay of the whole run.
    const source = { run: history.run, checkpoints: history.checkpoints, clone: cloneInlineRun, advance: advanceInline };
    for (const length of [now, 373_003]) {
      const other = [...createEventLog(source, length).between(0, now)];
      const differing = events.findIndex((event, position) => !isDeepStrictEqual(event, other[position]));
      if (differing >= 0 || other.length !== events.length)
        found.push(`windows of ${length}: ${JSON.stringify(events[differing])} and ${JSON.stringify(other[differing])}`);
    }
    problems.push(...found.slice(0, 6).map((fault) => `seed ${seed}: ${fault}`));
  }
  console.info(`over ${SEEDS.length} runs:`, JSON.stringify(counts));
  expect(problems).toEqual([]);
  const rare = SEEDS.length < 20 ? [] : ['truncate', 'snapshotInstalled', 'leaseExpiry', 'delivery', 'backedOff', 'logBehind'];
  for (const name of ['loss', 'vote', 'commit', 'readConfirmed', ...rare]) expect(counts[name], name).toBeGreaterThan(0);
});
