// @vitest-environment happy-dom
/**
 * Moving members to the other side of a partition.
 *
 * @module-tag long
 */
import { expect, it, onTestFinished, vi } from 'vitest';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { readRunFile } from '../../../src/runs/index.ts';
import { memberCommands } from '../../../src/ui/app/commands/clusterCommands.ts';
import { isOffered } from '../../../src/ui/core/actions/offeredActions.ts';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { hasSideConsoles } from '../../../src/ui/core/consoles/sideConsoles.ts';
import { movableSides } from '../../../src/ui/core/run/seats.ts';
import { CHOOSING_MS } from '../../../src/ui/core/stores/stageTool.ts';
import { importRun } from '../../../src/ui/session/importRun.ts';
import { consolesOf, createInlineApp, pass } from '../learn/tutorial/inlineApp.ts';

const openRun = (app: AppServices) =>
  importRun(app, 'a.json', readRunFile('{"format":"etcdscope run 1","scenario":{"members":5}}'));
const runOf = (app: AppServices) => app.runs.getState().run;
const sidesOf = (app: AppServices) => movableSides(runOf(app).drawnFrame())?.join(' | ');
const isChoosing = (app: AppServices) => app.stageTool.getState().partitionsBeforeMoves !== undefined;

/** Playing, with n1 and n2 cut off. */
async function partitioned(): Promise<AppServices> {
  const app = createInlineApp(false);
  openRun(app);
  await pass(app, 0.1);
  app.actions.partition();
  await pass(app, 0.1);
  expect(sidesOf(app)).toBe('1,2 | 3,4,5');
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  runOf(app).play();
  return app;
}

it('holds the clock until three seconds after the last move, and records and undoes the series as one step', async () => {
  const app = await partitioned();
  const run = runOf(app);
  const walls = run.frame().walls.map(({ links }) => ({ links }));
  const recorded = run.journal().length;
  for (const member of [3, 2]) {
    app.actions.moveToOtherSide(member);
    vi.advanceTimersByTime(CHOOSING_MS - 1);
    expect(run.state()).toMatchObject({ playing: true, isClockHeld: true });
  }
  expect([sidesOf(app), app.stageTool.getState().partitionsBeforeMoves]).toEqual(['1,3 | 2,4,5', walls]);
  vi.advanceTimersByTime(1);
  expect([run.state().isClockHeld, isChoosing(app)]).toEqual([false, false]);
  await pass(app, 0.01);
  expect([sidesOf(app), run.journal().length - recorded]).toEqual(['1,3 | 2,4,5', 2]);
  app.actions.undo();
  await pass(app, 0.01);
  expect(sidesOf(app)).toBe('1,2 | 3,4,5');
});

it('moves stopped members but not the last of a side, and records nothing for moves that cancel out', async () => {
  const app = await partitioned();
  app.actions.stop(2);
  await pass(app, 0.01);
  for (const member of [2, 1]) app.actions.moveToOtherSide(member);
  expect(sidesOf(app)).toBe('1 | 2,3,4,5');
  const menuItems = memberCommands({ app, messages: ENGLISH } as never); // it reads no other field
  menuItems.find(({ id }) => id === 'move-n2')?.run?.();
  expect([sidesOf(app), runOf(app).state().waiting]).toEqual(['1,2 | 3,4,5', []]);
});

it.each<[string, (app: AppServices) => void, string | undefined]>([
  ['Undo', (app) => app.actions.undo(), '1,2 | 3,4,5'],
  ['Heal', (app) => app.actions.healAll(), undefined],
  ['a crash', (app) => app.actions.stop(5), '1,2,4 | 3,5'],
  ['Play', (app) => runOf(app).play(), '1,2,4 | 3,5'],
  ['a rewind', (app) => runOf(app).seek(150_000), '1,2 | 3,4,5'],
  ['another run', openRun, undefined],
])('ends the series at once on %s', async (_, interrupt, sides) => {
  const app = await partitioned();
  const run = runOf(app);
  app.actions.moveToOtherSide(4);
  interrupt(app);
  expect([run.state().isClockHeld, isChoosing(app)]).toEqual([false, false]);
  if (runOf(app).state().playing) await pass(app, 0.01);
  expect(sidesOf(app)).toBe(sides);
});

it('is offered in a challenge only if that allows cuts and heals', () => {
  const offers = ([['cut'], ['heal'], ['cut', 'heal']] as const).map((allowed) => isOffered('move', { allowed }));
  expect(offers).toEqual([false, false, true]);
});

it('puts each console on the side of its members, and does not offer that again while each side has one', async () => {
  const app = await partitioned();
  const consoles = () => consolesOf(app).getState();
  const shown = () => consoles().panes.map((pane) => consoles().tabs.find(({ client }) => client === pane.shown)?.member);
  consoles().openSides();
  expect([shown(), consoles().active]).toEqual([[4, 1], consoles().sides[0]]);
  expect(hasSideConsoles(runOf(app).frame(), consoles())).toBe(true);
  for (const member of [5, 2]) app.actions.moveToOtherSide(member);
  await pass(app, 0.01);
  expect(hasSideConsoles(runOf(app).frame(), consoles())).toBe(true);
  expect(shown()).toEqual([4, 1]);
});
