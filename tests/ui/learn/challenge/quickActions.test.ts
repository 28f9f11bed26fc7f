// @vitest-environment happy-dom
/** Presses the quick actions of each lesson's challenge, and judges the result. */
import { assert, describe, expect, test } from 'vitest';
import { INTRO_ID, judgeChallenge, LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import type { QuickAction } from '../../../../src/runs/index.ts';
import { nextPutLine } from '../../../../src/ui/core/actions/nextPutValue.ts';
import { isOffered, isQuickActionOffered } from '../../../../src/ui/core/actions/offeredActions.ts';
import { SCENE } from '../../../../src/ui/core/stores/activity.ts';
import { openChallenge } from '../../../../src/ui/learn/challenge/openChallenge.ts';
import { actionBarItems } from '../../../../src/ui/regions/headline/actionBarItems.ts';
import { press } from '../../../../src/ui/regions/headline/QuickActions.tsx';
import { followedKey } from '../../../../src/view/index.ts';
import { withChallenge } from '../../../lessons/withChallenge.ts';
import { consolesOf, createInlineApp, pass } from '../tutorial/inlineApp.ts';

async function open(id: string) {
  const { challenge } = withChallenge(await loadLesson(id));
  const app = createInlineApp(false);
  openChallenge(app, challenge, { activity: SCENE });
  await pass(app, 0);
  const { run } = app.runs.getState();
  return { app, run, challenge, items: actionBarItems(run.frame()).filter(({ obstacle }) => obstacle === undefined) };
}

async function judgePress(id: string, action: string) {
  const { app, run, challenge, items } = await open(id);
  const item = items.find(({ type }) => type === action);
  assert(item);
  const countBefore = run.journal().length;
  // Put a key types into the prompt, which is not mounted here.
  const { tabs, submit } = consolesOf(app).getState();
  if (action === 'put') submit(tabs[0]?.client ?? 1, nextPutLine(run, followedKey(run.frame()) ?? 'name'));
  else press(item, app);
  await pass(app, 3.5);
  expect(run.journal().length).toBeGreaterThan(countBefore);
  const { outcome, miss = -1 } = judgeChallenge(challenge, run.journal(), run.live());
  return { outcome, feedback: challenge.missed[miss]?.text.en };
}

/** The quick action that each challenge hides, and the judge's feedback on it, if there is any. */
const HIDDEN: Readonly<Record<string, readonly [QuickAction, feedback?: string]>> = {
  L04: ['put'],
  L10: ['stop', 'already has the no-op entry'],
  L11: ['put', 'got a response'],
  L12: ['split', 'is no longer the leader'],
  L16: ['put', 'written without /req/42'],
  L18: ['put'],
  L24: ['put', 'Neither guarded write'],
  L25: ['put', 'has no lease'],
  L26: ['put', 'has not changed'],
};

/** These break the rule if nothing else is done, but the lesson's `solution` needs them. */
const IN_SOLUTION: Readonly<Record<string, readonly QuickAction[]>> = { L06: ['stop'], L23: ['start'] };

describe('quick actions', { tags: ['long'] }, () => {
  test.each(LESSONS.map(({ id }) => id).filter((id) => id !== INTRO_ID))('%s offers those that keep its rule', async (id) => {
    const { challenge, items } = await open(id);
    expect(challenge.draw).toBeDefined();
    expect(challenge.hiddenActions).toEqual(HIDDEN[id]?.slice(0, 1));
    const broken: string[] = [];
    // Cut a link only selects a tool.
    for (const { type } of items) {
      if (type === 'cut' || !isQuickActionOffered(type, challenge)) continue;
      if (['violated', 'forbidden'].includes((await judgePress(id, type)).outcome)) broken.push(type);
    }
    expect(broken).toEqual(IN_SOLUTION[id] ?? []);
  });

  test.each(Object.entries(HIDDEN))('%s hides one that misses its goal', async (id, [action, feedback]) => {
    expect(await judgePress(id, action)).toEqual({
      outcome: 'unfinished',
      feedback: feedback && expect.stringContaining(feedback),
    });
  });
});

test("hiding Crash leader keeps a member's Crash, but hiding Put a key hides its put", () => {
  const actions = { allowed: ['write', 'stop'], hiddenActions: ['stop', 'put'] } as const;
  expect([isQuickActionOffered('stop', actions), isOffered('stop', actions), isOffered('put', actions)]).toEqual([
    false,
    true,
    false,
  ]);
});
