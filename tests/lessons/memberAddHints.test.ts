/** `member add` needs a quorum that has been connected for 5 s, and not all voters. L22's solution shows it by not waiting. */
import { expect, it } from 'vitest';
import { loadDrill, loadLesson } from '../../src/lessons/index.ts';
import { withChallenge } from './withChallenge.ts';

it('names a quorum in each hint about the 5 s before `member add`', async () => {
  const hints = [withChallenge(await loadLesson('L22')), await loadDrill('quorumLost')].flatMap(({ challenge }) => challenge.hints);
  const quorum = { en: expect.stringContaining('quorum of the enlarged cluster'), zh: expect.stringContaining('扩容后的多数派') };
  expect(hints.filter((hint) => JSON.stringify(hint).includes('满 5 秒'))).toEqual([quorum, quorum]);
});
