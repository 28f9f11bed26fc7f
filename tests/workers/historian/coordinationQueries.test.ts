/**
 * The queries for a watch's events and for the queues of locks and elections.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { formatHex, toId64, ZERO_ID } from '../../../src/base/index.ts';
import { defaultDelete, defaultPut } from '../../../src/console/program/defaultRequests.ts';
import { createHistory, replayHistory, SECOND } from '../../../src/sim/index.ts';
import { locksOf, watchEventsOf } from '../../../src/workers/historian/coordinationQueries.ts';
import { ask, createLedCluster, leaderOf, pass, watch } from '../../sim/support.ts';

type Cluster = ReturnType<typeof createLedCluster>;

function send(cluster: Cluster, request: Parameters<typeof ask>[1], client = 1): number {
  ask(cluster, request, [leaderOf(cluster)], { client });
  pass(cluster, SECOND / 10);
  return cluster.run.kernel.now;
}

function historyOf({ run: { kernel } }: Cluster) {
  const history = createHistory(kernel.scenario);
  replayHistory(history, kernel.journal, kernel.now);
  return history;
}

it('lists the events that a watch had received by then', () => {
  const cluster = createLedCluster(3);
  const call = ask(cluster, watch('color', 0), [leaderOf(cluster)], { timeout: undefined, client: 2 });
  const before = send(cluster, defaultPut('other', 'x', ZERO_ID));
  const afterPut = send(cluster, defaultPut('color', 'red', ZERO_ID));
  const end = send(cluster, defaultDelete('color'));
  const history = historyOf(cluster);
  expect([before, afterPut, end].map((time) => watchEventsOf(history, time, [call])[0]?.count)).toEqual([0, 1, 2]);
  expect(watchEventsOf(history, end, [call])[0]?.events).toMatchObject([
    { type: 'put', key: 'color', value: 'red', revision: 3 },
    { type: 'delete', key: 'color', revision: 4 },
  ]);
});

it('orders contenders by create revision, counts foreign keys, and ignores a service registry', () => {
  const cluster = createLedCluster(3);
  const contend = (name: string, client: number, value = '') => {
    const id = toId64(BigInt(100 - client));
    const key = `${name}/${formatHex(id)}`;
    send(cluster, { type: 'leaseGrant', id, ttl: 60 });
    const compare = { key, rangeEnd: '', result: 'equal', target: 'create', createRevision: 0 } as const;
    send(cluster, { type: 'txn', compare: [compare], success: [defaultPut(key, value, id)], failure: [] }, client);
    return id;
  };
  const first = contend('mutex', 1);
  contend('mutex', 2);
  contend('vote', 3, 'carol');
  send(cluster, defaultPut(`services/${formatHex(first)}`, 'address', first));
  const queued = send(cluster, defaultPut('mutex/note', 'x', ZERO_ID));
  const released = send(cluster, { type: 'leaseRevoke', id: first });
  const history = historyOf(cluster);
  const queuesAt = (time: number) =>
    locksOf(history, time, leaderOf(cluster)).map(
      ({ kind, name, contenders }) => `${kind} ${name}: ${contenders.map(({ client }) => client)}`,
    );
  expect(queuesAt(queued)).toEqual(['lock mutex: 1,2,0', 'election vote: 3']);
  expect(queuesAt(released)).toEqual(['lock mutex: 2,0', 'election vote: 3']);
});
