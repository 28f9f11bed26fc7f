/** A recorded rejection stays in the small line while the voter moves on, so it is worded in the past tense. */
import { expect, test } from 'vitest';
import { ENGLISH, loadMessages } from '../../src/i18n/index.ts';

const NAMES = { voter: 'n1', voters: ['n1'], candidate: 'n2', vote: 'n3', leader: 'n3' };
const FACTS = { ...NAMES, term: 3, index: 5, candidateIndex: 4, asked: 2, ago: 1, isAnswered: true };

test.each(['newerLog', 'comparedLogs', 'voted', 'hasVote', 'laterTerm', 'leads', 'hearsLeader'] as const)('%s', async (type) => {
  const zh = await loadMessages('zh');
  for (const [candidateTerm, overdue] of [
    [2, undefined],
    [3, 'fsync'],
    [3, 'ticks'],
  ] as const)
    for (const isSimple of [false, true]) {
      const rejection = { ...FACTS, type, candidateTerm, overdue };
      expect(ENGLISH.headline.refused(rejection, isSimple)).not.toMatch(/\b(is|are|has|does|ends|stands)\b/);
      expect(zh.headline.refused(rejection, isSimple)).toMatch(/^n1 (拒绝|忽略)了/);
    }
});
