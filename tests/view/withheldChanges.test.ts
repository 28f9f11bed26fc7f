/** In a challenge, the headline does not say what became of a request, because that could be the answer. */
import { expect, test } from 'vitest';
import { explain } from '../../src/view/index.ts';
import { createSceneRun } from '../ui/inlineRun.ts';

test('a challenge withholds a result, and that a write is lost or discarded', () => {
  const run = createSceneRun('healed');
  const { changeList } = run.frame();
  for (const type of ['result', 'writeLost', 'writeDiscarded']) {
    const change = changeList.find((each) => each.type === type) ?? expect.fail(`the scene has no ${type}`);
    run.seek(change.at + 1);
    expect(explain(run.frame()).activity?.type).toBe(type);
    expect(explain(run.frame(), { isWithheld: true }).activity?.type).not.toBe(type);
  }
});
