// @vitest-environment happy-dom
/**
 * A message that the user drops, delays or repeats gets its outcome in the headline, the list, the steps and the sequence diagram.
 *
 * @module-tag long
 */
import { assert, describe, expect, test } from 'vitest';
import { ENGLISH, formatChangeRow, formatHeadline, formatStep, loadMessages } from '../../src/i18n/index.ts';
import {
  createHistory,
  eventLogOf,
  type LinkMessageType,
  MILLISECOND,
  replayHistory,
  SECOND,
  type SingleMessageFault,
} from '../../src/sim/index.ts';
import { formatClock } from '../../src/ui/core/format/formatTime.ts';
import {
  changeRowsOf,
  exchangeAt,
  explain,
  type FlightKind,
  headlineSubjectOf,
  MESSAGE_TYPE_OF,
  type MessageOutcome,
  sequenceOf,
} from '../../src/view/index.ts';
import { ignoredOutcomeOf } from '../../src/view/steps/ignoredReceipts.ts';
import type { Run } from '../../src/workers/index.ts';
import { seedsOf } from '../scale.ts';
import { put } from '../ui/inlineRun.ts';
import { openCluster, typesOf } from '../ui/regions/headline/typedCluster.ts';

const CHINESE = await loadMessages('zh');
const linesOf = (run: Run) => Object.values(formatHeadline(ENGLISH, explain(run.frame())));
const outcomesOf = (run: Run) => run.frame().changeList.flatMap((each) => (each.type === 'messageOutcome' ? each : []));

function diagramOf(run: Run) {
  const exchange = exchangeAt(
    { index: sequenceOf(run.recording()), frame: run.frame(), headline: headlineSubjectOf(run.frame()), live: run.live() },
    run.playhead(),
  );
  assert(exchange !== undefined);
  const strong = exchange.events.flatMap((each) => (each.type === 'message' && exchange.path.has(each.id) ? each : []));
  return { ...exchange, arrows: strong.map(({ message, loss }) => (loss ? `lost ${message}` : message)) };
}

/** Waits for a message of this kind, and acts on it as its menu does. */
async function actOn(run: Run, kind: FlightKind, type: SingleMessageFault['type']) {
  const find = () =>
    run
      .frame()
      .flights.find(
        (each) =>
          each.kind === kind &&
          !each.isRedundant &&
          run.frame().members[each.to - 1]?.health === 'up' &&
          each.arrivesAt > run.live(),
      );
  for (const end = run.live() + 4 * SECOND; find() === undefined && run.live() < end;)
    await run.advanceTo(run.live() + 2 * MILLISECOND);
  const { id, from, to } = find() ?? expect.fail(`no ${kind} was sent`);
  const target = { id, message: MESSAGE_TYPE_OF[kind] as LinkMessageType, links: [[from, to] as const] };
  const actions = {
    dropMessage: { type: 'dropMessage', ...target },
    duplicateMessage: { type: 'duplicateMessage', ...target },
    delayMessage: { type: 'delayMessage', ...target, delay: 200 * MILLISECOND },
  } as const;
  run.act(actions[type]);
}

/** n1 or n2 is a candidate in term 3, and its vote of term 2 is held. */
async function openWithHeldVote() {
  const cluster = openCluster(3);
  const { enter, run } = cluster;
  const waitFor = async (term: number) => {
    while (!run.frame().members.some((each) => each.role === 'candidate' && each.term === term))
      await run.advanceTo(run.live() + SECOND / 20);
    await run.advanceTo(run.live() + SECOND / 20);
  };
  await enter('fault hold MsgVoteResp all');
  await enter('fault stop 3');
  await waitFor(2);
  await enter('fault drop MsgVote all');
  await waitFor(3);
  return cluster;
}

describe('a lost message', () => {
  test('is made up for by the next heartbeat, and the diagram draws both', async () => {
    const { run, enter, largeLine } = openCluster(3);
    await enter('fault drop next MsgHeartbeat 3>1', 2);
    expect(linesOf(run)).toEqual(['n3’s heartbeat to n1 was lost, but the next one arrived in time.', '']);
    expect(formatHeadline(CHINESE, explain(run.frame())).statement).toBe('n3 发给 n1 的心跳丢失了，但下一条及时送达。');
    expect(diagramOf(run)).toMatchObject({ arrows: ['lost heartbeat', 'heartbeat'], repair: undefined });
    expect(diagramOf(run).earlier).toBeUndefined();
    expect(largeLine({ isWithheld: true }).type).toBe('dropped');
  });

  test.each([
    ['MsgApp 3>1', 'n3’s AppendEntries to n1 was lost, and the leader later resent the entries.'],
    ['MsgApp all', 'n3’s AppendEntries messages to n1 and n2 were lost, and the leader later resent the entries.'],
    ['MsgAppResp 1>3', 'n1’s acknowledgement to n3 was lost, but the others made a majority.'],
  ])('is the small line of a put that succeeds without the next %s', async (target, sentence) => {
    const { run, enter, largeLine } = openCluster(3);
    await enter(`fault drop next ${target}`);
    await enter('put a 1', 1, 3);
    expect([largeLine().type, linesOf(run)[1]]).toEqual(['put', sentence]);
    expect(diagramOf(run).events.filter((each) => 'loss' in each && each.loss?.cause === 'dropped')).not.toEqual([]);
    expect(diagramOf(run).events.flatMap((each) => ('call' in each ? each.type : []))).toEqual(['request', 'response']);
  });

  test('is not said to be outvoted if all acknowledgements were lost', async () => {
    const { run, enter } = openCluster(3);
    await enter('fault drop next MsgAppResp 1,2>3');
    await enter('put a 1', 1, 3);
    expect(linesOf(run)[1]).toMatch(/^n\d’s acknowledgement to n3 was lost, but the next one arrived\.$/);
  });

  test('is not said to be made up for if its follower times out', async () => {
    const { run, enter } = openCluster(3);
    await enter('fault drop MsgHeartbeat 3>1', 2.5);
    await enter('fault release', 1);
    expect(run.frame().changeList.map(({ type }) => type)).toContain('missedHeartbeats');
    expect(outcomesOf(run)).toEqual([]);
  });
});

describe('a late message', () => {
  test('is ignored because its term is old, which is a step', async () => {
    const { run, enter } = await openWithHeldVote();
    const releasedAt = run.live();
    await enter('fault release MsgVoteResp all', 0.05);
    expect(linesOf(run)[0]).toMatch(/^n\d, in term 3, ignored n\d’s late vote from the old term 2\.$/);
    expect(diagramOf(run).arrows).toEqual(['voteGranted']);
    expect(diagramOf(run).parts.at(-1)?.to).toBe(outcomesOf(run).at(-1)?.at);

    run.seek(releasedAt + 1);
    const statements: string[] = [];
    for (let i = 0; i < 2; i++) {
      await run.goToStep('next');
      const { step } = run.state();
      if (step !== undefined) statements.push(formatStep(ENGLISH, step, { clock: formatClock }).statement);
    }
    expect(statements).toContainEqual(expect.stringMatching(/^n\d, in term 3, ignores n\d’s late vote from the old term 2\.$/));
  });

  test('is a step at live too, although its arrival has no row in the trace', async () => {
    const { run } = openCluster(5);
    run.act(put(10, 3, 'a', '1'));
    await actOn(run, 'ack', 'delayMessage');
    const ignored: unknown[] = [];
    for (const end = run.live() + 250 * MILLISECOND; run.live() < end;) {
      await run.goToStep('next');
      const { subject, at } = run.state().step ?? {};
      if (subject?.type === 'event' && subject.ignored) ignored.push([subject.ignored.outcome, at, run.state().atLive]);
    }
    expect(ignored).toEqual([['counted', outcomesOf(run)[0]?.at, true]]);
  });

  test('is an acknowledgement that the commit has not waited for', async () => {
    const { run, enter, type } = openCluster(3);
    await enter('fault hold MsgAppResp 1>3', 0.1);
    await type('put a 1');
    await type('fault release');
    expect(linesOf(run)[0]).toBe('n3 had committed the entry without waiting for n1’s late acknowledgement.');
  });

  test('is of no use after its read has timed out', async () => {
    const { run, enter, type } = openCluster(3);
    await enter('fault hold MsgReadIndexResp 3>1');
    await type('get a', 6);
    await type('fault release');
    expect(linesOf(run)[0]).toBe('n1 had no use for n3’s late ReadIndex responses: no read was waiting any more.');
  });

  test('is one of dozens that have one sentence', async () => {
    const { enter, type, latest } = openCluster(5);
    await enter('fault hold MsgHeartbeatResp 1,2>3', 3);
    expect(typesOf(await type('fault release', 1)).at(-1)).toBe('messageOutcome');
    expect(latest().slice(1)).toMatchObject([{ fault: 'late', senders: ['n1', 'n2'], receivers: ['n3'] }]);
  });

  test('does not reach a member that is down', async () => {
    const { run, enter } = openCluster(3);
    await enter('fault hold MsgHeartbeat 3>1', 0.1);
    await enter('fault stop 1');
    await enter('fault release');
    expect(outcomesOf(run)).toMatchObject([{ outcome: 'down', receivers: ['n1'] }]);
  });
});

test.each([
  ['append', 'duplicateMessage', 'hasEntries'],
  ['append', 'delayMessage', 'hasEntries'],
  ['append', 'dropMessage', 'resent'],
  ['ack', 'duplicateMessage', 'counted'],
  ['ack', 'delayMessage', 'counted'],
  ['commit', 'duplicateMessage', 'nothingNew'],
  ['commit', 'dropMessage', 'laterCommit'],
  ['heartbeat', 'duplicateMessage', 'timerReset'],
  ['heartbeatAck', 'dropMessage', 'next'],
  ['preVoteGranted', 'dropMessage', 'otherVotes'],
  ['preVoteGranted', 'delayMessage', 'electionOver'],
  ['vote', 'duplicateMessage', 'sameVote'],
  ['vote', 'dropMessage', 'otherVotes'],
  ['voteGranted', 'delayMessage', 'electionOver'],
] as const)('a gesture on a message of the kind %s (%s) has the outcome %s', async (kind, gesture, outcome) => {
  const { run, type } = openCluster(5);
  if (/vote/i.test(kind)) await type('fault stop 3', 0.01);
  else run.act(put(10, 3, 'a', '1'));
  await actOn(run, kind, gesture);
  await run.advanceTo(run.live() + SECOND);
  expect(outcomesOf(run)).toMatchObject([{ kind, outcome }]);
});

test.each(['loss all 20%', 'duplicate all 100%', 'reorder all 30ms'])(
  'fault %s keeps the large line, and has one row',
  async (fault) => {
    const { run, type, latest, smallLine } = openCluster(3);
    expect(typesOf(await type(`fault ${fault}`, 3)).filter((each) => each !== 'leads')).toEqual(['fault']);
    expect(latest().slice(1)).toMatchObject([{ type: 'messageOutcome', isRule: true }]);
    expect(smallLine()).toMatchObject({ condition: { type: 'messageOutcome' } });
    const row = changeRowsOf(run.frame()).rows.at(-1) ?? expect.fail();
    expect(formatChangeRow(ENGLISH, row)).toContain(ENGLISH.messageOutcomes.othersNotListed);
  },
);

test('the diagram says that it shows something earlier than the headline', async () => {
  const { run, enter } = openCluster(3);
  expect(diagramOf(run).earlier).toBeUndefined();
  await enter('fault stop 1');
  expect(diagramOf(run).earlier).toBe('election');
  await enter('lease grant 2', 0.5, 3);
  expect(diagramOf(run).earlier).toBeUndefined();
  await run.advanceTo(run.live() + 3 * SECOND);
  expect([explain(run.frame()).activity?.type, diagramOf(run).earlier]).toEqual(['leaseExpired', 'request']);
});

const TYPES = [
  'MsgApp',
  'MsgAppResp',
  'MsgHeartbeat',
  'MsgHeartbeatResp',
  'MsgPreVote',
  'MsgPreVoteResp',
  'MsgVote',
  'MsgVoteResp',
];
/** These outcomes say that the member's check ignored the message. A candidate counts a repeated vote without any effect. */
const IGNORED: readonly MessageOutcome['outcome'][] = [
  'oldTerm',
  'rejectedOldTerm',
  'electionOver',
  'notLeader',
  'counted',
  'hasEntries',
  'nothingNew',
];

test.each(seedsOf(4))('the outcome of a late message is what its receiver has decided, with seed %i', async (seed) => {
  const { run, enter } = openCluster(seed % 2 === 0 ? 3 : 5, { seed, preVote: seed % 4 < 3, checkQuorum: seed % 4 < 3 });
  await enter('fault duplicate all 30%');
  for (const [round, type] of [...TYPES, ...TYPES].entries()) {
    const member = 1 + ((seed + round) % 3);
    await enter(`fault hold ${type} ${round < TYPES.length ? member : 'all'}`, 0.01);
    await enter(`put k ${round}`, 0.1, member);
    if ((round + seed) % 3 > 0) await enter('fault restart leader', 2.2);
    await enter('fault release', 0.3);
  }
  const history = createHistory(run.scenario);
  replayHistory(history, run.journal(), run.live());
  const log = eventLogOf(history);
  const arrivals = outcomesOf(run).filter(({ fault }) => fault !== 'lost');
  expect(new Set(arrivals.map(({ outcome }) => outcome)).size).toBeGreaterThan(3);
  for (const { outcome, messages, kind } of arrivals) {
    for (const { flight, settledAt } of messages) {
      const { receive, loss } = log.flightOf(flight) ?? {};
      expect([outcome, (receive ?? loss)?.at, loss !== undefined]).toEqual([
        outcome,
        settledAt,
        outcome === 'down' || outcome === 'restarted',
      ]);
      if (receive?.kind !== 'receive' || (outcome === 'counted' && receive.check.type === 'voteCounted')) continue;
      expect([kind, receive.check.type, ignoredOutcomeOf(receive)]).toEqual([
        kind,
        receive.check.type,
        IGNORED.includes(outcome) ? outcome : undefined,
      ]);
    }
  }
});
