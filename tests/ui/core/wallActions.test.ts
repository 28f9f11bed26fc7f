// @vitest-environment happy-dom
/**
 * Healing and changing partitions, whichever actions have made them, and undoing that.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { assert } from '../../../src/base/index.ts';
import { compileOwnLesson, writeRunAsLesson } from '../../../src/compiler/index.ts';
import { readRunFile, type SavedRun, writeRunFile } from '../../../src/runs/index.ts';
import { freshScenario, MIDDLE_LINE, MILLISECOND } from '../../../src/sim/index.ts';
import { type AppServices, createAppServices } from '../../../src/ui/core/appContext.tsx';
import { allLinks, linksAcross } from '../../../src/ui/core/run/linkLists.ts';
import { partitionsOf, seatingOf } from '../../../src/ui/core/run/seats.ts';
import { createSettings } from '../../../src/ui/core/stores/settings.ts';
import { exportActionsToPlayhead } from '../../../src/ui/persistence/importExport/exportRun.ts';
import { activeFaultsOf, isCut } from '../../../src/view/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { openInlineRun } from '../inlineRun.ts';
import { parseGroups, upTo } from '../regions/stage/partitions.ts';

type Step = (actions: AppServices['actions']) => void;

const across = (groups: string) => linksAcross(parseGroups(groups));
const pairsAcross = (groups: string) => across(groups).filter(([a, b]) => a < b);
const wall =
  (groups: string): Step =>
  (actions) =>
    actions.buildWall({ line: MIDDLE_LINE, links: across(groups) });
const removeWall =
  (groups: string): Step =>
  (actions) =>
    actions.removeWall(across(groups));
const cutEach = (groups: string) =>
  pairsAcross(groups).map(
    (link): Step =>
      (actions) =>
        actions.cutLink(...link),
  );
const heal =
  (a: number, b: number): Step =>
  (actions) =>
    actions.healLink(a, b);
const isolateN3: Step = (actions) => actions.isolate(3);

const seatsOf = (run: Run) => seatingOf(upTo(5), partitionsOf(run.frame())).seats;
const cutsOf = (run: Run) =>
  allLinks(run.frame())
    .filter((link) => isCut(run.frame(), ...link))
    .sort();
const replay = ({ scenario, journal }: SavedRun) => openInlineRun(scenario, journal, (journal.at(-1)?.at ?? 0) + 1);

function openCluster() {
  const run = openInlineRun(freshScenario(5, 1), [], MILLISECOND);
  const app = createAppServices(document.documentElement, createSettings(undefined), run, () => run);
  async function perform(...steps: readonly Step[]): Promise<void> {
    for (const step of steps) {
      run.play();
      step(app.actions);
      app.stageTool.getState().leaveSides();
      await run.advanceTo(run.live() + 10 * MILLISECOND);
    }
  }
  return { app, run, perform };
}

it('moves nobody while single links are cut, even into alternating groups', async () => {
  const { run, perform } = openCluster();
  for (const step of cutEach('13|245')) {
    await perform(step);
    expect(seatsOf(run)).toEqual(upTo(5));
  }
  expect(cutsOf(run)).toEqual(across('13|245').toSorted());
});

it('keeps a wall and its seats until its last link is healed', async () => {
  const { run, perform } = openCluster();
  await perform(wall('13|245'));
  for (const link of pairsAcross('13|245')) {
    expect(run.frame().walls.map(({ links }) => links.toSorted())).toEqual([cutsOf(run)]);
    expect(seatsOf(run)).toEqual([1, 3, 2, 4, 5]);
    await perform(heal(...link));
  }
  expect([run.frame().walls, cutsOf(run), seatsOf(run)]).toEqual([[], [], upTo(5)]);
});

it.each<[string, readonly Step[], Step, readonly string[]]>([
  ['healing a link of a wall', [wall('12|345')], heal(2, 3), ['1|345', '2|45']],
  ['healing a link of an isolation', [isolateN3], heal(2, 3), ['3|145']],
  ['healing a second link of an isolation', [isolateN3, heal(1, 3)], heal(2, 3), ['3|45']],
  ['removing the wall of an isolation', [isolateN3], removeWall('3|1245'), []],
  ['removing a wall of single cuts', [...cutEach('1|2345'), ...cutEach('3|4')], removeWall('1|2345'), ['3|4']],
  ['removing a wall with a gap', [wall('12|345'), heal(2, 3)], removeWall('12|345'), []],
  ['a move among three groups', [wall('12|345'), isolateN3], (actions) => actions.joinGroup(2, 3), ['1|23|45']],
])('undoes %s exactly, also in the saved run and its lesson', async (_, setUp, change, remaining) => {
  const { run, perform } = openCluster();
  const state = () => ({ cuts: cutsOf(run), seats: seatsOf(run), walls: run.frame().walls.map(({ id }) => id) });
  await perform(...setUp);
  const before = state();
  await perform(change);
  expect(cutsOf(run)).toEqual(remaining.flatMap(across).sort());
  await perform((actions) => actions.undo());
  expect(state()).toEqual(before);

  const loaded = readRunFile(writeRunFile(exportActionsToPlayhead(run)));
  assert(loaded.ok, 'the run loads');
  expect(cutsOf(replay(loaded.value.run))).toEqual(before.cuts);
  // A lesson ends at its last note, which keeps it short.
  const marks = [{ type: 'caption', at: run.live() - 1, text: 'Look' }] as const;
  const { text, remarks } = await writeRunAsLesson({ ...loaded.value.run, marks }, 'walls', 'en');
  const { lesson } = await compileOwnLesson(text);
  expect(
    lesson?.scenes.map((scene) => cutsOf(replay(scene))),
    text,
  ).toEqual([before.cuts]);
  expect(remarks).toEqual([]);
});

it('seats two isolated members together as soon as one is dragged to the other', async () => {
  const { app, run, perform } = openCluster();
  await perform(isolateN3, (actions) => actions.isolate(1));
  app.actions.joinGroup(1, 3);
  expect(app.stageTool.getState().partitionsBeforeMoves).toBeUndefined();
  expect(seatingOf(upTo(5), partitionsOf(run.drawnFrame())).seats).toEqual([1, 3, 2, 4, 5]);
});

it('lists a partition into three groups as one fault', async () => {
  const { run, perform } = openCluster();
  await perform((actions) => actions.inject({ type: 'cut', cause: 'hand', links: across('12|34|5') }));
  expect(activeFaultsOf(run.frame()).map(({ description }) => description)).toEqual([{ is: 'split', members: [], text: '3' }]);
});
