/** The text of the commit card, given its facts. The facts themselves are tested in tests/view. */
import { expect, it } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { describeCommit, describeOlderEntries } from '../../../../src/ui/regions/quorum/CommitCard.tsx';
import type { DiskState, QuorumStatusData } from '../../../../src/view/index.ts';

function cardText(have: number, states: readonly DiskState[], more: Partial<Extract<QuorumStatusData, { type: 'commit' }>> = {}) {
  const limiting = { have, needed: 3, voters: states.length, side: undefined };
  const fact: Extract<QuorumStatusData, { type: 'commit' }> = {
    type: 'commit',
    leader: 'n1',
    term: 2,
    entry: { index: 11, term: 2, kind: 'put', key: 'color', value: 'green', call: 1 },
    tally: { members: [], counts: [limiting], limiting, isMet: false },
    voterLists: [states.map((state, at) => ({ member: at + 1, name: `n${at + 1}`, state }))],
    learners: [],
    olderEntries: 0,
    endpoint: 'n1',
    completes: 'yes',
    claims: [],
    obstacle: undefined,
    ...more,
  };
  const { bold, why } = describeCommit(fact, ENGLISH.quorum);
  return `${bold} ${why} ${describeOlderEntries(fact, ENGLISH.quorum)}`.trim();
}

it('names the deciding step, and never counts a copy whose acknowledgement has not arrived', () => {
  expect(cardText(2, ['ownDisk', 'counted', 'ackNext', 'ackSent', 'ackSent'])).toBe(
    'The next ack commits it. Entry 11 is on 5 disks, but n1 counts only the acks it has received. With n3’s ack, n1 commits and applies entry 11 and responds.',
  );
  expect(cardText(2, ['ownDisk', 'counted', 'ackNext', 'inMemory', 'inMemory'], { endpoint: 'n5' })).toContain(
    'applies entry 11, and n5 responds once it has applied it too.',
  );
  expect(cardText(1, ['ownDisk', 'ackNext', 'ackSent', 'inMemory', 'stopped'])).toBe(
    'It needs 2 more acks. Entry 11 is on 3 disks, but n1 counts only the acks it has received.',
  );
  expect(cardText(2, ['inMemory', 'counted', 'counted', 'stopped', 'stopped'])).toMatch(/^n1 has yet to persist it\./);
  expect(cardText(1, ['ownDisk', 'inMemory', 'inMemory', 'appendSent', 'waiting'])).toBe(
    '2 more members must persist it. n2 and n3 are writing it to disk: an acked entry must survive a crash.',
  );
  expect(cardText(1, ['ownDisk', 'waiting', 'unreachable', 'unreachable', 'stopped'], { completes: 'no' })).toMatch(
    /^n1 cannot commit it\. n1 needs 3 acks/,
  );
});

it('says that older entries commit together with an entry of the current term', () => {
  expect(cardText(1, ['ownDisk', 'appendSent', 'appendSent', 'stopped', 'stopped'], { olderEntries: 2 })).toContain(
    'Entry 11 also commits entries 9 to 10: only entries of the current term, 2, commit by counting replicas.',
  );
});
