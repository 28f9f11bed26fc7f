// @vitest-environment happy-dom
/**
 * A member's menu has at most eight rows, loses no item to that limit, and keeps its rows while it is open.
 *
 * @module-tag long
 */
import { expect, onTestFinished, test, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { ACTION_KINDS, DEFAULT_ACTION_KINDS } from '../../../../src/runs/model/challenge.ts';
import { freshScenario, SECOND } from '../../../../src/sim/index.ts';
import type { StageMenuItem } from '../../../../src/ui/regions/stage/menus/MenuPopover.tsx';
import { type MemberMenuContext, memberMenuItems } from '../../../../src/ui/regions/stage/menus/menuItems.ts';
import { heldRows, memberMenu } from '../../../../src/ui/regions/stage/menus/menuRows.ts';
import { frameAfter, type MemberFrame } from '../../../../src/view/index.ts';
import type { ActionKind } from '../../../../src/workers/index.ts';
import { openInlineRun } from '../../inlineRun.ts';

/** n1 leads. */
function open() {
  const run = openInlineRun({ ...freshScenario(3, 1), electionTimeouts: { 1: [10], 2: [19], 3: [19] } }, [], 2 * SECOND);
  onTestFinished(run.dispose);
  const actions = { refuse: vi.fn(), stop: vi.fn(), start: vi.fn(), inject: vi.fn() };
  const services = { messages: ENGLISH.stage, run, actions, prompt: { follow() {} }, inspect() {}, onDone() {} };
  const running = { ...services, frame: run.frame() } as unknown as MemberMenuContext; // has all that these tests press
  return { actions, running, crashed: { ...running, frame: frameAfter(running.frame, [{ type: 'crash', member: 2 }]) } };
}

const menuOfN2 = (context: MemberMenuContext, allowed?: readonly ActionKind[]) =>
  memberMenu(context.frame.members[1] as MemberFrame, context, allowed && { allowed }); // there are three
const idsOf = (groups: readonly (readonly StageMenuItem[])[] = []) => groups.flat().map(({ id }) => id);

test('every item is in one of at most eight rows, or under More, but a challenge leaves out Replace', () => {
  const { running, crashed } = open();
  for (const context of [running, crashed])
    for (const member of context.frame.members)
      for (const challenge of [undefined, { allowed: ACTION_KINDS }]) {
        const menu = memberMenu(member, context, challenge);
        expect(menu.flat().length).toBeLessThanOrEqual(8);
        const rows = [...menu.flat(), ...(menu.flat().at(-1)?.submenu?.flat() ?? [])];
        expect(rows.flatMap(({ id, submenu }) => (id === 'elections' ? idsOf(submenu) : id)).sort()).toEqual(
          [...idsOf(memberMenuItems(member, context)), 'links', 'more'].filter((id) => !challenge || id !== 'replace').sort(),
        );
      }
});

test('the main items come first, then the other actions that a challenge allows', () => {
  const { running } = open();
  expect(idsOf(menuOfN2(running))).toEqual(['stop', 'pause', 'isolate', 'elections', 'put', 'inspect', 'more']);
  expect(idsOf(menuOfN2(running)[0]?.[3]?.submenu)).toEqual(['first', 'timeout', 'split-vote']);
  expect(idsOf(menuOfN2(running, ['first']))).toEqual(['first', 'inspect', 'more']);
  expect(idsOf(menuOfN2(running, ['stop', 'cut', 'moveLeader']))).toEqual([
    'stop',
    'isolate',
    'transferLeadership',
    'inspect',
    'more',
  ]);
  expect(idsOf(menuOfN2(running, ['messages', 'disk']))).toEqual(['machine', 'links', 'inspect', 'more']);
});

test('Times out first warns once a member campaigns, and a challenge offers it only by name', () => {
  const { actions, running } = open();
  const itemOf = (context: MemberMenuContext) => menuOfN2(context, ['first'])[0]?.find(({ id }) => id === 'first');
  itemOf(running)?.act();
  expect(actions.inject.mock.calls).toEqual([[{ type: 'timeoutFirst', member: 2 }]]);
  const members = running.frame.members.map((each) => (each.ordinal === 3 ? { ...each, role: 'preCandidate' as const } : each));
  const late = { ...running, frame: { ...running.frame, members } };
  expect([itemOf(running)?.note, itemOf(late)?.note]).toEqual([undefined, 'May be too late: an election has begun']);
  const isOffered = (allowed: readonly ActionKind[]) => JSON.stringify(menuOfN2(running, allowed)).includes('Times out first');
  expect([isOffered(DEFAULT_ACTION_KINDS), isOffered(['first'])]).toEqual([false, true]);
});

test('an open menu keeps its rows, and disables those whose action is gone', () => {
  const { actions, running, crashed } = open();
  const opened = menuOfN2(running);
  const held = heldRows(opened, menuOfN2(crashed), crashed);
  expect(idsOf(held)).toEqual(idsOf(opened));
  expect(idsOf(held.flat().at(-1)?.submenu)).toEqual(idsOf(opened.flat().at(-1)?.submenu));
  expect(held.flat().find(({ id }) => id === 'put')?.note).toBe('n2 is not running');
  expect(held[0]?.[0]).toMatchObject({ text: 'Crash n2', disabledReason: 'No longer applies' });
  held[0]?.[0]?.act();
  expect([actions.refuse, actions.stop, actions.start].map(({ mock }) => mock.calls.length)).toEqual([1, 0, 0]);
});
