// @vitest-environment happy-dom
/** The plain diagram's exchange: what it is about, what it leaves out, and that its path and counts are true. */
import { describe, expect, it } from 'vitest';
import {
  exchangeAt,
  headlineSubjectOf,
  type SequenceEvent,
  type SequenceExchange,
  sequenceEventAt,
  sequenceIds,
  sequenceOf,
} from '../../../src/view/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { seedsOf } from '../../scale.ts';
import { openInlineRun } from '../../ui/inlineRun.ts';
import { DIAGRAM_RUNS, typedRun } from '../../ui/regions/diagramRuns.ts';
import { openCluster } from '../../ui/regions/headline/typedCluster.ts';
import { sharedRun } from '../changes/sharedRuns.ts';

function exchangeOf(run: Run, selected?: SequenceEvent, live = run.live()): SequenceExchange {
  const exchange = exchangeAt(
    { index: sequenceOf(run.recording()), frame: run.frame(), headline: headlineSubjectOf(run.frame()), live },
    run.playhead(),
    selected,
  );
  if (exchange === undefined) throw new Error('no exchange');
  return exchange;
}

const nameOf = (event: SequenceEvent) => (event.type === 'message' ? event.message : event.type);
const arrowsOf = (events: readonly SequenceEvent[]) => events.filter((event) => 'arrivesAt' in event).map(nameOf);
const pathOf = ({ events, path }: SequenceExchange) => arrowsOf(events.filter(({ id }) => path.has(id)));
const phasesOf = ({ phases }: SequenceExchange) => phases.map(({ phase }) => phase);

describe('an exchange', () => {
  it('follows a put from the request to the response, without the messages that change nothing', async () => {
    const exchange = exchangeOf(await DIAGRAM_RUNS.put());
    expect(pathOf(exchange)).toEqual(['request', 'forward', 'append', 'ack', 'commit', 'response']);
    expect(phasesOf(exchange)).toEqual(['asked', 'replicating', 'committed', 'answered']);
    expect([...exchange.counts.values()]).toEqual([{ have: 3, needed: 3, voters: 5 }]);
    const arrows = arrowsOf(exchange.events);
    for (const kind of ['append', 'ack', 'commit']) expect(arrows.filter((each) => each === kind)).toHaveLength(4);
    expect(arrows).not.toContain('heartbeat');
  });

  it('shows every acknowledgement that a commit has counted, after the first ones were lost', { tags: 'long' }, async () => {
    const { run, enter } = openCluster(5);
    await enter('fault drop MsgAppResp all');
    await enter('put a 1', 0.5);
    await enter('fault release all', 0.3, 2);
    const { events } = exchangeOf(run);
    const arrived = events.filter((event) => event.type === 'message' && event.message === 'ack' && event.loss === undefined);
    expect(arrived).toHaveLength(2);
  });

  it('says that the entry behind a refused put is only an alarm', async () => {
    const { run, type } = openCluster(3, { quotaBytes: 40_000 });
    await type(`put big ${'x'.repeat(50_000)}`);
    await type(`put big ${'x'.repeat(50_000)}`);
    expect(pathOf(exchangeOf(run))).toContain('append');
    expect(phasesOf(exchangeOf(run))).toEqual(['alarm']);
  });

  it('follows a read through the leader’s confirmation, and has its result', async () => {
    const exchange = exchangeOf(await DIAGRAM_RUNS.get());
    expect(pathOf(exchange)).toEqual(['request', 'readIndex', 'heartbeat', 'heartbeatAck', 'readIndexAnswer', 'response']);
    expect([...exchange.results.values()]).toMatchObject([{ pair: { key: 'color', value: 'blue' } }]);
  });

  it('begins an election with the crash, leaves out the wait, and ends with the winner’s first messages', async () => {
    const exchange = exchangeOf(await DIAGRAM_RUNS.crash());
    expect(exchange.parts).toHaveLength(2);
    expect(exchange.events[0]).toMatchObject({ type: 'fault', fault: { type: 'crash' } });
    expect(pathOf(exchange)).toEqual(['preVote', 'preVoteGranted', 'vote', 'voteGranted']);
    expect(phasesOf(exchange)).toEqual(['timeout', 'preVote', 'vote', 'leader']);
    expect(arrowsOf(exchange.events).at(-1)).toBe('append');
  });

  it('keeps a split vote beside the election that follows it', async () => {
    const exchange = exchangeOf(
      await typedRun([
        ['fault stop 3', 0.95],
        ['fault timeout 1,2,4,5', 3],
      ]),
    );
    expect(phasesOf(exchange)).toEqual(['splitVote', 'timeout', 'preVote', 'vote', 'leader']);
    expect([...exchange.counts.values()].map(({ have }) => have)).toEqual([1, 1, 1, 1, 3]);
  });

  it('stays with an election whose winner reaches one member late', async () => {
    const exchange = exchangeOf(await DIAGRAM_RUNS.splitVote());
    expect(phasesOf(exchange)).toEqual(['splitVote', 'timeout', 'vote', 'leader']);
  });

  it('shows the heartbeat that changed a term, and names the writes that a repair deletes', async () => {
    const exchange = exchangeOf(await DIAGRAM_RUNS.logRepair());
    expect(exchange.repair).toEqual({ type: 'overwrite', members: [3] });
    expect(pathOf(exchange)).toEqual(expect.arrayContaining(['heartbeat', 'heartbeatAck', 'append']));
    expect([...exchange.deletedWrites.values()]).toEqual([['put a 1', 'put b 1']]);
    expect(exchange.events.filter((event) => 'client' in event)).toEqual([]);
  });

  it('shows why the leader stepped down before an election without PreVote', async () => {
    const exchange = exchangeOf(await DIAGRAM_RUNS.preVoteOff());
    expect(pathOf(exchange).slice(0, 2)).toEqual(['heartbeat', 'ack']);
    expect(phasesOf(exchange).at(-1)).toBe('leader');
  });

  it('is not replaced by a hopeless campaign or by a workload', async () => {
    const exchange = exchangeOf(
      await typedRun([
        ['fault isolate 5', 0.1],
        ['fault workload 20/s', 0.1],
        ['put a 1', 4],
      ]),
    );
    expect(exchange.events.filter(({ id }) => exchange.path.has(id))[0]).toMatchObject({ type: 'request', text: 'put a 1' });
  });

  it('knows that a request is still open, and ends with its timeout', async () => {
    const run = await typedRun([
      ['fault isolate 3', 0.1],
      ['put a 1 --command-timeout=600ms', 0.3, 3],
    ]);
    expect(exchangeOf(run).openRequest).toMatchObject({ text: 'put a 1' });
    await run.advanceTo(run.live() + 400_000);
    expect(exchangeOf(run)).toMatchObject({ openRequest: undefined, parts: [{}, {}] });
    expect(exchangeOf(run).events.at(-1)).toMatchObject({ type: 'abort', outcome: 'timeout' });
  });

  it('turns the wait of held messages into a pause', async () => {
    const run = await typedRun([
      ['fault hold MsgAppResp all', 0.05],
      ['put a 1', 0.5],
      ['fault release', 0.3, 2],
    ]);
    expect(exchangeOf(run).parts.map(({ from, to }) => to - from < 100_000)).toEqual([true, true]);
  });

  it('has no phases for a request that has reached no member', async () => {
    const run = await typedRun([
      ['fault stop 1', 0.05],
      ['put a 1', 0.5],
    ]);
    expect(exchangeOf(run)).toMatchObject({ phases: [], openRequest: { loss: { cause: 'stopped' } } });
  });

  it('knows a removed member, and shows the election that a handover causes', async () => {
    const { run, type, idOf } = openCluster(5);
    await type('member list');
    await type(`member remove ${idOf('n5')}`);
    await type(`move-leader ${idOf('n2')}`, 0.3, 3);
    expect(exchangeOf(run).removed).toEqual([5]);
    expect(pathOf(exchangeOf(run))).toEqual(expect.arrayContaining(['timeoutNow', 'voteGranted']));
    expect(phasesOf(exchangeOf(run))).toEqual(['vote', 'leader']);
  });

  it('shows a selected event, even an idle heartbeat', async () => {
    const run = await DIAGRAM_RUNS.put();
    const index = sequenceOf(run.recording());
    const [id = 0] = sequenceIds(index, { from: 5_000_000, to: 6_000_000 }, { hidden: [] });
    expect(exchangeOf(run, sequenceEventAt(index, id)).events.map((event) => event.id)).toContain(id);
  });
});

const CHANGES = ['role', 'append', 'truncate', 'commit', 'snapshot'];

it('hides no message that changed something, and tells nothing of the future, in random runs', { tags: 'long' }, () => {
  let checked = 0;
  for (const seed of seedsOf(4)) {
    const { scenario, journal, end } = sharedRun(seed);
    const run = openInlineRun(scenario, journal, end);
    const index = sequenceOf(run.recording());
    for (const id of index.subjects.ids.filter((_, i) => i % 4 === 0)) {
      const live = Math.min(end, (index.columns.at[id] ?? 0) + 30_000);
      run.seek(live);
      const { events, parts, phases } = exchangeOf(run, undefined, live);
      const name = `seed ${seed} at ${live}`;
      expect(Math.max(...events.map(({ at }) => at), ...phases.map(({ from }) => from)), name).toBeLessThanOrEqual(live);
      for (const part of parts) {
        const all = sequenceIds(index, { ...part, to: Math.min(part.to, live) }, { hidden: [] }).map((each) =>
          sequenceEventAt(index, each),
        );
        for (const change of events.filter(({ type, at }) => CHANGES.includes(type) && at >= part.from && at <= part.to)) {
          const lane = index.columns.from[change.id];
          const arrivals = all.filter(
            (each) => each.type === 'message' && each.to === lane && each.arrivesAt === change.at && each.loss === undefined,
          );
          if (arrivals.length !== 1) continue;
          expect(events, `${name}: ${nameOf(change)} on n${lane}`).toContainEqual(expect.objectContaining({ id: arrivals[0]?.id }));
          checked++;
        }
      }
    }
  }
  expect(checked).toBeGreaterThan(100);
});
