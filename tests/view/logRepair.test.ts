/** The texts about repairing followers' logs, on hand-built frames: several conflicts at once (Raft Figure 7), and a snapshot. */
import { describe, expect, it } from 'vitest';
import { chunkPush, createChunks } from '../../src/base/index.ts';
import type { Frame, MemberFrame } from '../../src/view/index.ts';
import { flightOf, frameOf, logOf, memberOf } from './buildFrame.ts';
import { type Place, pageSentences } from './pageSentences.tsx';

const textOf = (frame: Frame, place: Place) =>
  pageSentences(frame, [place])
    .map(([, sentence]) => sentence)
    .join(' ');

describe('Figure 7', () => {
  const followers = [
    '1 1 1 4 4 5 5 6 6',
    '1 1 1 4',
    '1 1 1 4 4 5 5 6 6 6 6',
    '1 1 1 4 4 5 5 6 6 6 7 7',
    '1 1 1 4 4 4 4',
    '1 1 1 2 2 2 3 3 3 3 3',
  ].map((terms, i) => memberOf(i + 2, terms, 3));

  it('names each conflicting follower with its own index', () => {
    const leader = memberOf(1, '1 1 1 4 4 5 5 6 6 6 8', 3, { role: 'leader' });
    expect(textOf(frameOf([leader, ...followers]), 'statement')).toBe(
      'Entries of n4, n5, n6 and n7 conflict with the leader’s. n1 overwrites uncommitted entries: on n7 from index 4, on n6 from 6, on n4 and n5 from 11.',
    );
  });
});

describe('a snapshot', () => {
  /** A member with entries of term 1 up to index 8, compacted up to `compacted`. */
  function compactedMember(ordinal: number, compacted: number, more: Partial<MemberFrame> = {}): MemberFrame {
    const log = createChunks<number>(compacted);
    while (log.end <= 8) chunkPush(log, 1);
    return memberOf(ordinal, '1', 8, { log, firstIndex: compacted + 1, durableIndex: 8, ...more });
  }
  // The leader's PendingSnapshot is 6, but it sends the state that it has applied.
  const progress = [undefined, { match: 8, next: 9, state: 'replicate' }, { match: 1, next: 7, state: 'snapshot' }] as const;
  const frameWith = (n3: MemberFrame, flights: Frame['flights'] = []) =>
    frameOf([compactedMember(1, 4, { role: 'leader', progress }), compactedMember(2, 4), n3], {
      flights,
      committed: logOf('1 1 1 1 1 1 1 1'),
    });

  it('has no index until it is sent, then that of the message, and is not mentioned once it is installed', () => {
    const late = memberOf(3, '1', 1);
    expect(textOf(frameWith(late), 'statement')).toContain('n1 compacted entries up to 4, so n3 needs a snapshot.');
    const sent = frameWith(late, [flightOf({ kind: 'snapshot', index: 8 })]);
    expect(textOf(sent, 'statement')).toContain('so it sends n3 a snapshot at entry 8.');
    expect(textOf(frameWith(compactedMember(3, 8)), 'statement')).not.toMatch(/snapshot|catching up/);
  });

  it('is needed by a long log whose conflict lies in the compacted part', () => {
    const diverged = memberOf(3, '1 2 2 2 2 2', 1, { term: 1 });
    expect(textOf(frameWith(diverged), 'statement')).toContain('so n3 needs a snapshot.');
  });
});
