/**
 * In seeded random situations, Simple's headline has no term of Raft that the introduction has not taught.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { drawPlan, momentsOf } from '../../../../src/cli/sim/claims/moments.ts';
import { ENGLISH, loadMessages } from '../../../../src/i18n/index.ts';
import { explain } from '../../../../src/view/index.ts';
import { scaled, seedsOf } from '../../../scale.ts';
import { headlineText } from '../../../view/headlineText.ts';

const UNTAUGHT =
  /quorum|voter|pre-?vote|ReadIndex|no-op|\backs?\b|index|a snapshot|joint|steps? down|\bticks?\b|proposal|election timeout|Figure 2|votedFor|索引|快照|联合共识|选举超时|提案/i;
const CHINESE = await loadMessages('zh');

test('Simple words the same facts without the terms that Detailed uses', { timeout: scaled(60_000) }, () => {
  const explanations = seedsOf(12).flatMap((seed) =>
    Array.from(momentsOf(drawPlan(2_000 + seed), 30), ({ frame }) => explain(frame, { exampleCalls: 0 })),
  );
  const untaught = (isSimple: boolean) =>
    explanations
      .flatMap((each) => [ENGLISH, CHINESE].map((messages) => headlineText(each, messages, isSimple)))
      // A message type and a switch have the names by which the user chose them.
      .filter((text) => UNTAUGHT.test(text.replace(/Msg\w+|applied-index-without-data/g, '')));
  expect([...new Set(untaught(true))]).toEqual([]);
  expect(untaught(false)).not.toEqual([]);
});
