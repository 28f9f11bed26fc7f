/**
 * The arguments and fields of `run.query` that e080805f had, and that the page itself no longer uses.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { answerWhy } from '../../src/view/index.ts';
import { act, pass } from '../sim/support.ts';
import { createSceneRun } from '../ui/inlineRun.ts';
import { sourceOf } from '../view/why/answerLines.ts';
import { ledByN1 } from '../view/why/clusters.ts';

it('answers the question about the first timer, and says whether it has more causes', () => {
  const cluster = ledByN1();
  act(cluster, { type: 'crash', member: 1 });
  pass(cluster, 300_000);
  const answer = answerWhy(sourceOf(cluster), cluster.run.kernel.now, { type: 'firstTimer' }, false);
  expect(answer).toMatchObject({ question: { type: 'firstTimer', member: 3 }, hasMoreCauses: false });
});

it('describes a message with its rules, and its receiver before and after', async () => {
  const run = createSceneRun('open');
  const { id = 0, sentAt = 0, index = 0 } = run.frame().flights.find(({ kind }) => kind === 'append') ?? {};
  await run.advanceTo(run.live() + 100_000);
  const handling = {
    uses: expect.arrayContaining([expect.objectContaining({ rule: 'appendPrev' })]),
    before: { lastIndex: index - 1 },
    after: { lastIndex: index },
  };
  expect(await run.query('message', run.live(), id, sentAt)).toMatchObject({ hasFault: false, fate: { handling } });
});
