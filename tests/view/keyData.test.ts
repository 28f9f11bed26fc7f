/** The data of keys, watches, leases and log lines. */
import { describe, expect, it } from 'vitest';
import {
  defaultStoreMember,
  type EntryText,
  entryOfRevision,
  jsonLine,
  leaseClock,
  type MemberWatch,
  nameMembers,
  type PastLine,
  passesFilter,
  revisionOfEntry,
  watchCoversKey,
  watchPosition,
} from '../../src/view/index.ts';
import { frameOf, memberOf } from './buildFrame.ts';

describe('keys', () => {
  it('is the store of the running member that has applied most, and among equals the leader’s', () => {
    const members = [memberOf(1, '1 1', 2), memberOf(2, '1 1', 1, { role: 'leader' }), memberOf(3, '1 1', 2)];
    expect(defaultStoreMember(frameOf(members))).toBe(1);
    expect(defaultStoreMember(frameOf(members.map((member) => ({ ...member, appliedIndex: 2 }))))).toBe(2);
    const leaderless = members.map((member) => ({ ...member, role: 'follower' as const }));
    expect(defaultStoreMember(frameOf(leaderless))).toBe(1);
    expect(defaultStoreMember(frameOf(leaderless.map((m, i) => (i === 0 ? { ...m, health: 'stopped' as const } : m))))).toBe(3);
  });

  it('leads from a revision to its committed entry and back', () => {
    const text: EntryText = { term: 2, index: 3, kind: 'put', key: 'color', value: 'red', call: 9 };
    const frame = frameOf([memberOf(1, '1 1 2', 3)], {
      revisions: new Map([[2, 3]]),
      revisionAt: new Map([[3, 2]]),
      texts: new Map([['2/3', text]]),
    });
    expect(entryOfRevision(frame, 2)).toEqual({ term: 2, index: 3, call: 9 });
    expect(entryOfRevision(frame, 3)).toBeUndefined();
    expect(revisionOfEntry(frame, 2, 3)).toBe(2);
    expect(revisionOfEntry(frame, 1, 3)).toBe(0); // a replaced entry made nothing
  });
});

describe('watches', () => {
  const watch = (change: Partial<MemberWatch>): MemberWatch => ({
    call: 1,
    client: 1,
    text: '',
    key: '/a',
    range: 'key',
    rangeEnd: '',
    startRevision: 0,
    noPut: false,
    noDelete: false,
    prevKv: false,
    member: 1,
    revision: 15,
    state: 'synced',
    minRevision: 10,
    missed: 0,
    ...change,
  });

  it('is synced, ahead of the store, catching up, or held up', () => {
    expect(watchPosition(watch({}))).toEqual({ type: 'synced', revision: 15 });
    expect(watchPosition(watch({ startRevision: 20, minRevision: 20 }))).toEqual({ type: 'ahead', start: 20, revision: 15 });
    const behind = watch({ state: 'unsynced', missed: 4, startRevision: 2 });
    expect(watchPosition(behind)).toEqual({ type: 'catchingUp', at: 9, revision: 15, missed: 4 });
    expect(watchPosition({ ...behind, state: 'victim' })).toEqual({ type: 'heldUp', at: 9, revision: 15, missed: 4 });
  });

  it('covers the keys of its range', () => {
    const coveredKeys = (change: Partial<MemberWatch>) =>
      ['/', '/a', '/a/b', '/b'].filter((key) => watchCoversKey(watch(change), key));
    expect(coveredKeys({})).toEqual(['/a']);
    expect(coveredKeys({ range: 'prefix' })).toEqual(['/a', '/a/b']);
    expect(coveredKeys({ range: 'from' })).toEqual(['/a', '/a/b', '/b']);
    expect(coveredKeys({ range: 'range', rangeEnd: '/b' })).toEqual(['/a', '/a/b']);
    expect(coveredKeys({ range: 'all' })).toHaveLength(4);
  });
});

describe('leases and lines', () => {
  const lease = { id: '1', ttl: 60, endsAt: 100_000_000, isExtended: false, keys: [], keyCount: 0 };

  it('runs by the leader’s clock, pauses without a leader, and expires', () => {
    expect(leaseClock(lease, 70_000_000)).toEqual({ type: 'running', seconds: 30, share: 0.5 });
    expect(leaseClock(lease, 80_000_001)).toMatchObject({ seconds: 19 });
    expect(leaseClock(lease, 94_000_001)).toMatchObject({ seconds: 5.9 });
    expect(leaseClock(lease, 10_000_000)).toMatchObject({ seconds: 90, share: 1 }); // a new leader gives more
    expect(leaseClock(lease, 100_000_000)).toEqual({ type: 'ended' });
    expect(leaseClock({ ...lease, endsAt: 0 }, 1)).toEqual({ type: 'paused' });
  });

  it('filters lines by level and text, and writes them as zap does', () => {
    const line: PastLine = {
      number: 1,
      time: 5,
      wallTime: 5,
      level: 'warn',
      logger: '',
      message: 'apply request took too long',
      fields: [
        ['took', '319.737µs'],
        ['success', true],
      ],
    };
    expect(passesFilter(line, { level: 'warn', text: '' }, new Map())).toBe(true);
    expect(passesFilter(line, { level: 'error', text: '' }, new Map())).toBe(false);
    expect(passesFilter(line, { level: 'debug', text: 'TOOK=319' }, new Map())).toBe(true);
    expect(passesFilter(line, { level: 'debug', text: 'raft' }, new Map())).toBe(false);
    expect(jsonLine(line, 'T')).toBe(
      '{"level":"warn","ts":"T","msg":"apply request took too long","took":"319.737µs","success":true}',
    );
    expect(jsonLine({ ...line, logger: 'raft', fields: [] }, 'T')).toContain('"ts":"T","logger":"raft","msg"');
  });

  it('replaces ids with member names in lines, and finds members by name and by id', () => {
    const names = new Map([['8211f1d0f64f3269', 'n1']]);
    const message = '8211f1d0f64f3269 received MsgVoteResp from 91bc3c398fb3c146 at term 2';
    const line: PastLine = { number: 1, time: 5, wallTime: 5, level: 'info', logger: 'raft', message, fields: [] };
    expect(nameMembers(message, names)).toBe('n1 received MsgVoteResp from 91bc3c398fb3c146 at term 2');
    const found = ['n1 received', '8211f1', 'n2'].map((text) => passesFilter(line, { level: 'info', text }, names));
    expect(found).toEqual([true, true, false]);
  });
});
