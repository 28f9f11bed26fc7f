/**
 * What each command did, on the page's first cluster: n3 leads, the revision is 4, and the log ends at entry 15.
 *
 * @module-tag long
 */

import { describe, expect, it } from 'vitest';
import { type Id64, pack, prefixEnd, toId64, unpack, ZERO_ID } from '../../src/base/index.ts';
import { diagnoseHint } from '../../src/console/index.ts';
import { defaultDelete, defaultPut, rangeRequest } from '../../src/console/program/defaultRequests.ts';
import type { ApiRequest, RangeRequest, TxnOperation } from '../../src/engine/server/index.ts';
import { ENGLISH, formatHint, formatResult, loadMessages } from '../../src/i18n/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  freshScenario,
  MILLISECOND,
  PRESET_FIELDS,
  packRows,
} from '../../src/sim/index.ts';
import { describeResult } from '../../src/ui/core/format/describeCall.ts';
import {
  type CommandResult,
  clientCalls,
  createFrameBuilder,
  createRecording,
  createTimelineBuilder,
  createViewCheckpoint,
  createViewCheckpointContext,
  explain,
  type Frame,
  latestResult,
  project,
  record,
  restoreRecording,
  updateViewCheckpoint,
  type ViewCheckpoint,
} from '../../src/view/index.ts';
import { freshRunSetup } from '../../src/workers/shared/runSetup.ts';
import { headlineText } from './headlineText.ts';
import { askAt } from './observedRun.ts';

const CHINESE = await loadMessages('zh');
const LEASE = toId64(0xabcn);
const put = (key: string, value: string, lease: Id64 = ZERO_ID) => defaultPut(key, value, lease);
const get = (key: string, options: Partial<RangeRequest> = {}) => ({ ...rangeRequest(key, ''), ...options });
const localGet = (key: string, options: Partial<RangeRequest> = {}) => get(key, { serializable: true, ...options });
const compact = (revision: number): ApiRequest => ({ type: 'compaction', revision, physical: false });
const txn = (version: number): ApiRequest => ({
  type: 'txn',
  compare: [{ key: 'a', rangeEnd: '', target: 'version', result: 'equal', version }],
  success: [put('a', '1'), put('b', '2'), defaultDelete('color')],
  failure: [get('a')],
});
const isolate = (member: number): Action => ({
  type: 'cut',
  cause: 'wall:1',
  links: [1, 2, 3, 4, 5].flatMap((other) => (other === member ? [] : [[member, other] as const, [other, member] as const])),
});
const HOLD: Action = { type: 'hold', message: 'MsgApp', links: [[3, 1]] };
const PAPER = { ...freshRunSetup(3, 11), scenario: { ...freshScenario(3, 11), ...PRESET_FIELDS.paper }, journal: [] };
const PREFIX = { rangeEnd: prefixEnd('/a/') };

function start({ scenario, journal, exampleCalls, nextCall } = freshRunSetup(5, 7)) {
  const run = createInlineRun(scenario, { journal });
  const createBuilder = () => createFrameBuilder(createRecording(scenario.members, scenario));
  const builder = createBuilder();
  const checkpoint = createViewCheckpoint(scenario.members);
  const context = createViewCheckpointContext(checkpoint, scenario, (order) => builder.recording.actions.get(order));
  let call = nextCall - 1;
  const frame = (time = run.kernel.now - 1) => project(builder, time);
  const line = (shown: Frame = frame()) => headlineText(explain(shown, { exampleCalls }));
  /** Returns both lines of the headline, as `act` and `ask` do. */
  function wait(ms: number): string {
    const released = advanceInline(run, run.kernel.now + ms * MILLISECOND);
    record(builder.recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    updateViewCheckpoint(checkpoint, released, context);
    const result = latestResult(frame());
    if (result !== undefined) {
      const numbers = [ENGLISH, CHINESE].map((each) =>
        formatResult(each, result)
          .full.match(/\d+|undefined/g)
          ?.sort(),
      );
      expect(numbers[1]).toEqual(numbers[0]);
    }
    return line();
  }
  function act(action: Action, ms = 100): string {
    actInline(run, action);
    return wait(ms);
  }
  function restored(): Frame {
    const other = createBuilder();
    const stored = unpack(pack([checkpoint]))(0) as ViewCheckpoint; // as packed
    restoreRecording(other, createTimelineBuilder(scenario.members), stored, [], run.kernel.now);
    return project(other, run.kernel.now);
  }
  wait(4_500);
  return {
    ...{ frame, line, wait, act, restored },
    ask: (request: ApiRequest, member = 1, ms = 100) => act(askAt(member, ++call, request), ms),
    label: (hidesOutcomes = false) => describeResult(frame(), call, ENGLISH, hidesOutcomes)?.short,
    hint: (code: 'compacted' | 'futureRevision', revision: number) =>
      formatHint(ENGLISH, diagnoseHint(frame(), { code, revision }, undefined, 1)),
  };
}

describe('a result', () => {
  it('gives a write’s revision, version and entry, and the revision of a read', () => {
    const { ask, frame } = start();
    expect(ask(put('color', 'blue'))).toBe('Stored: color = blue. At revision 5, version 3 (entry 16).');
    expect(ask(defaultDelete('nope'))).toBe('No key matched, so nothing was deleted. The revision stays 5.');
    expect(ask(defaultDelete('color'))).toBe('Deleted 1 key. At revision 6 (entry 18).');
    expect(ask(put('color', ''))).toBe('Stored: color = "". At revision 7, version 1 (entry 19).');
    expect(ask(get('color', { revision: 6 }))).toBe('n1 found no such key. At revision 6.');
    expect(ask(get('color', { revision: 5 }), 2)).toBe('n2 answered: color = blue at revision 5. That is version 3.');
    expect(latestResult(frame())).toMatchObject({ range: { key: 'color', rangeEnd: '' }, revision: 5, member: 2 });
    expect(ask(put('', 'x'))).toBe('The put failed: key is not provided.');
  });

  it('has a Kubernetes key and a short JSON value in full', () => {
    const key = '/registry/pods/kube-system/coredns-5d78c';
    const value = '{"phase":"Running","node":"a"}';
    expect(start().ask(put(key, value))).toContain(`${key} = ${value}.`);
  });

  it('tells the keys that were returned from those in the range', () => {
    const { ask, label } = start();
    for (const key of ['/a/1', '/a/2', '/a/3']) ask(put(key, 'v'));
    expect([ask(get('/a/', { ...PREFIX, limit: 1 })), label()]).toEqual([
      'n1 answered with 1 of 3 keys. At revision 7.',
      '1 of 3 keys',
    ]);
    expect(ask(get('/a/', { ...PREFIX, minModRevision: 6 }))).toBe('n1 answered with 2 of 3 keys. At revision 7.');
    expect(ask(get('/a/', { ...PREFIX, countOnly: true }))).toBe('n1 counted 3 keys. At revision 7.');
  });

  it('names the branch of the latest txn', () => {
    const { ask } = start();
    expect(ask(txn(0))).toBe(
      'version("a") = "0" was true, so the success branch ran. It put keys a and b, and deleted key color: revision 5 (entry 16).',
    );
    expect(ask(txn(0))).toBe(
      'version("a") = "0" was false, so the failure branch ran. It changed no key: the revision stays 5 (entry 17).',
    );
  });

  it('says why a compaction or a read of the past was refused', () => {
    const { ask, hint } = start();
    expect(ask(compact(4))).toMatch(/^Revisions before 4 can no longer be read/);
    expect(ask(compact(99))).toBe('The store had not reached revision 99, so nothing was compacted.');
    for (const revision of [4, 2])
      for (const text of [ask(compact(revision)), hint('compacted', revision)])
        expect(text).toBe('The store was already compacted to revision 4.');
    expect(ask(get('color', { revision: 3 }))).toBe('Revision 3 has been compacted and can no longer be read.');
  });

  it('tells an expired lease from a revoked and an unknown one', () => {
    const { ask, wait, label } = start();
    const grant = { type: 'leaseGrant', id: LEASE, ttl: 3 } as const;
    const keepAlive = { type: 'leaseKeepAlive', id: LEASE } as const;
    const timeToLive = { type: 'leaseTimeToLive', id: LEASE, keys: false } as const;
    expect(ask(keepAlive)).toBe('Lease abc was not found.');
    expect(ask(grant)).toBe('A lease of 3 s was granted. Its id is abc (entry 16).');
    expect(ask(timeToLive)).toBe('Lease abc had 2 s left.');
    expect(wait(5_000)).toBe(
      'A lease expired, which changed no key. No keep-alive reached the leader in time, so it revoked lease abc with entry 17.',
    );
    expect([ask(keepAlive), label()]).toEqual(['Lease abc has expired.', 'lease expired']);
    expect(ask(put('k', 'v', LEASE))).toBe('Lease abc has expired, so the put wrote nothing.');
    ask(grant);
    ask(put('k', 'v', LEASE));
    expect(ask({ type: 'leaseRevoke', id: LEASE })).toBe(
      'The lease was revoked, which deleted key k. Lease abc, at revision 6 (entry 21).',
    );
    expect(ask(timeToLive)).toBe('Lease abc has been revoked.');
  });

  it('does not take a refused grant or revocation for the end of a lease', () => {
    const { ask, wait } = start();
    const grant = { type: 'leaseGrant', id: LEASE, ttl: 3 } as const;
    const revoke = { type: 'leaseRevoke', id: LEASE } as const;
    const keepAlive = { type: 'leaseKeepAlive', id: LEASE } as const;
    ask({ ...grant, ttl: 1e10 });
    ask(revoke);
    expect(ask(keepAlive)).toBe('Lease abc was not found.');
    ask(grant);
    wait(5_000);
    ask({ ...grant, ttl: 1e10 });
    expect(ask(keepAlive)).toBe('Lease abc has expired.');
  });

  it('does not take a refused revocation for the end of a lease whose grant timed out', () => {
    const { ask, act } = start();
    act(HOLD);
    ask({ type: 'leaseGrant', id: LEASE, ttl: 1e10 }, 1, 5_100);
    ask({ type: 'leaseRevoke', id: LEASE }, 3);
    expect(ask({ type: 'leaseKeepAlive', id: LEASE }, 3)).toBe('Lease abc was not found.');
  });
});

describe('a read', () => {
  it('is stale after a write that timed out but took effect, which an open question hides', () => {
    const { ask, act, label } = start();
    act(HOLD);
    expect(ask(put('color', 'blue'), 1, 5_100)).toBe(
      'The put timed out, but it took effect. Its client cannot know that. We can see it at revision 5. Entry 16 was committed, but n1 had not heard of that.',
    );
    expect([label(), label(true)]).toEqual(['timed out', 'timed out']);
    expect(ask(localGet('color'))).toBe(
      'Stale: n1 answered green, but color was already blue. n1 answered from its own store, at revision 4; color changed at revision 5.',
    );
    expect([label(), label(true)]).toEqual(['green (stale)', 'green']);
  });

  it('is stale only if its own keys changed before it began', () => {
    const { ask, act, hint } = start();
    act(isolate(1));
    ask(put('/a/\xff', 'v'), 3, 2);
    expect(ask(localGet('/a/', PREFIX), 1, 4)).toBe('n1 found no key in that range. At revision 4.');
    expect(ask(localGet('color'), 1, 100)).toMatch(/revision 5, version 1/);
    expect(ask(localGet('color'))).toMatch(/^n1 answered: color = green/);
    expect(ask(localGet('/a/\xfe'))).toMatch(/found no such key/);
    expect(ask(localGet('/a/', PREFIX))).toMatch(/^Stale: .* changed at revision 5/);
    ask(defaultDelete('color'), 2);
    expect(ask({ type: 'txn', compare: [], success: [localGet('color')], failure: [] })).toMatch(
      /^Stale: .* color changed at revision 6/,
    );
    expect(ask(localGet('color', { revision: 3 }))).toMatch(/^n1 answered: color = \w+ at revision 3\./);
    for (const text of [ask(localGet('color', { revision: 5 })), hint('futureRevision', 5)])
      expect(text).toBe('Revision 5 exists, but was not yet on n1.');
    expect(ask(localGet('color', { revision: 7 }))).toBe('The store had not reached revision 7, so nothing was read.');
  });

  it('does not become stale when a concurrent write commits', () => {
    const { ask, label } = start();
    ask(put('color', 'blue'), 3, 2);
    ask(localGet('color'));
    expect(label()).toBe('green');
  });
});

describe('a lease', () => {
  const grant = (ttl: number, id = LEASE) => ({ type: 'leaseGrant', id, ttl }) as const;
  const list = { type: 'leaseLeases' } as const;

  it('makes the list of a member stale that has missed its grant or its end, but not both', () => {
    const { ask, act, wait, label } = start();
    ask(grant(9));
    act(isolate(1));
    ask(grant(2, toId64(0xdn)), 3);
    expect(ask(list)).toBe('Stale: n1 listed 1 lease. It had not applied the grant of d (entry 17).');
    wait(3_000);
    expect(ask(list)).toBe('n1 listed 1 lease.');
    wait(7_000);
    expect(ask(list)).toBe('Stale: n1 listed 1 lease. It had not applied the expiry of abc (entry 19).');
    expect([label(), label(true)]).toEqual(['1 lease (stale)', '1 lease']);
    expect(ask(list, 2)).toBe('n2 listed 0 leases.');
  });

  it('loses a key that a put or a txn writes without it', () => {
    const { ask } = start();
    ask(grant(60));
    for (const key of ['a', 'b', 'b']) expect(ask(put(key, '1', LEASE))).not.toContain('detached');
    expect(ask({ ...put('a', '2'), ignoreLease: true })).not.toContain('detached');
    expect(ask(put('a', '3'))).toBe('Stored: a = 3. At revision 9, version 3 (entry 21). It is detached from lease abc.');
    expect(ask(txn(3))).toContain('Key b is detached from lease abc.');
  });

  it('has its TTL restarted by a new leader', () => {
    const { ask, act } = start();
    const timeToLive = { type: 'leaseTimeToLive', id: LEASE, keys: false } as const;
    ask(grant(60), 1, 5_000);
    expect(act({ type: 'crash', member: 3 }, 3_000)).toMatch(/is the new leader/);
    expect(ask(timeToLive)).toMatch(/had 59 s left. The new leader of term 3 restarted/);
    ask({ type: 'leaseKeepAlive', id: LEASE });
    expect(ask(timeToLive)).toBe('Lease abc had 59 s left.');
    expect(act({ type: 'crash', member: 3 })).toMatch(/^n3 is down\./);
  });

  it.each<ApiRequest>([
    grant(5),
    { type: 'leaseKeepAlive', id: LEASE },
    { type: 'leaseTimeToLive', id: LEASE, keys: false },
    { type: 'leaseRevoke', id: LEASE },
  ])('has a $type that ends the previous result while it waits for a quorum', (request) => {
    const { ask, act } = start();
    for (const member of [3, 4, 5]) act({ type: 'crash', member }, 1_000);
    expect(ask(localGet('color'), 1, 5)).toMatch(/^n1 answered: color/);
    expect(ask(request, 1, 5)).toMatch(/^“lease [\w-]+” is waiting\./);
  });
});

describe('a member that differs from the others', () => {
  it('reads a revision that they have compacted', () => {
    const { ask, act } = start();
    act(isolate(1));
    ask(compact(4), 2);
    expect(ask(localGet('color', { revision: 3 }))).toBe(
      'n1 answered: color = red at revision 3. That is version 1. n1 had not applied the compaction to 4.',
    );
    expect(ask(localGet('color', { revision: 4 }))).toBe('n1 answered: color = green at revision 4. That is version 2.');
  });

  it.each([
    [1, 99, 'future'],
    [3, 2, 'compacted'],
  ])('is n%i, after it alone has refused a txn that reads revision %i', (member, revision, kind) => {
    const { ask, label } = start();
    const txnWith = (write: TxnOperation) =>
      ask({ type: 'txn', compare: [], success: [write, get('a', { revision })], failure: [] }, member);
    ask(compact(4));
    expect(txnWith(defaultDelete('nope'))).toMatch(/^The txn failed/);
    expect(txnWith(put('a', '1'))).toContain(
      `n${member}, so the stores diverged. It reads a ${kind} revision, but the others apply`,
    );
    expect(label(true)).toBe('failed');
    const note = `n${member}’s store diverged from the others at entry 18.`;
    expect(ask(put('b', '1'), member)).toBe(`Stored: b = 1. At revision 5. ${note}`);
    expect(ask(get('b'), member)).toBe(`n${member} answered: b = 1. At revision 5, version 1. ${note}`);
    expect(ask(get('a'), 2)).toBe('n2 answered: a = 1. At revision 6, version 1.');
  });
});

describe('a write whose leader fails', () => {
  it.each([
    [put('x', '1'), 'The put lost its connection, but it took effect. Its client cannot know that. We can see it at revision 2.'],
    [
      defaultDelete('x'),
      'The del lost its connection. Its client cannot know the outcome. We can see that its entry 2 was committed, and changed no key.',
    ],
  ])('is reported when the next leader commits it: %#', (request, sentence) => {
    const { ask, act, wait, frame } = start(PAPER);
    ask(request, 3, 5);
    act({ type: 'crash', member: 3 });
    const { time } = frame();
    expect(wait(5_000)).toMatch(/^The (write x = 1|“del x”) was committed after all\./);
    expect(formatResult(ENGLISH, latestResult(frame()) as CommandResult).full).toBe(sentence);
    expect(latestResult(frame(time))).toMatchObject({ effect: 'unknown', entry: undefined });
  });

  it('does not take the revision of the entry that replaces its own', () => {
    const { ask, act, wait, frame } = start();
    act(isolate(3));
    ask(put('x', 'first'), 3, 1);
    ask(put('x', 'second'), 3, 4_000);
    expect(ask(put('x', 'new'))).toContain('(entry 17)');
    expect(wait(1_000)).toBe(
      '“put x second” timed out. The write was lost; its client cannot know. n3 appended the write, but got too few acknowledgements.',
    );
    expect(clientCalls(frame(), 3, 0)).toMatchObject([{ value: 'second' }]);
  });
});

describe('the latest result', () => {
  it('outlasts heartbeats, keep-alives and a workload, but not a fault', () => {
    const { ask, act, wait, line } = start();
    expect(line()).toContain('heartbeat');
    act({ type: 'workload', rate: 50, reads: 0, keys: 10 });
    ask({ type: 'leaseGrant', id: LEASE, ttl: 6 });
    expect(ask({ type: 'leaseKeepAlive', id: LEASE })).toBe('Lease abc was renewed for 6 s.');
    const sentence = ask(put('x', '1'), 1, 2_000);
    expect(sentence).toMatch(/^Stored: x = 1/);
    expect(ask({ type: 'leaseKeepAlive', id: LEASE })).toBe(sentence);
    for (let i = 0; i < 40; i++) expect(wait(23)).toBe(sentence);
    expect(act({ type: 'crash', member: 5 })).not.toBe(sentence);
  });

  it('gives way to the next command, and to an election', () => {
    const { ask, act, wait } = start();
    ask(put('x', '1'));
    expect(ask(put('x', '2'), 1, 3)).toContain('forwarded the request');
    wait(100);
    act({ type: 'crash', member: 3 });
    expect(ask(localGet('x'))).toMatch(/^n1 answered: x = 2/);
    expect(wait(4_000)).toMatch(/^n\d is the new leader/);
  });

  it('is the same after a rewind and from a checkpoint', () => {
    const { ask, act, frame, line, restored } = start();
    act(HOLD);
    const seen = [put('color', 'blue'), localGet('color'), txn(0)].map((request) => {
      const sentence = ask(request, 1, 5_100);
      expect(latestResult(restored())).toEqual(latestResult(frame()));
      expect(line(restored())).toBe(sentence);
      return { sentence, time: frame().time };
    });
    for (const { sentence, time } of seen) expect(line(frame(time))).toBe(sentence);
  });
});
