/**
 * The compiled built-in lessons and scenes match their sources and meet their expectations, also with slightly slower links. Each
 * run replays to its digests from its journal alone. tests/ui/learn/everyStop.test.ts also steps back.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  type CompiledFile,
  catalogFile,
  compileDrill,
  compileLesson,
  compileScene,
  lessonFile,
  readCatalog,
} from '../../src/cli/lesson/compileBuiltIn.ts';
import { playScene, withBackup } from '../../src/compiler/compile.ts';
import type { SceneSource } from '../../src/compiler/readLessonFile.ts';
import type { ReportEntry } from '../../src/compiler/report.ts';
import { DRILLS, INTRO_ID, LESSONS, loadDrill, loadLesson, loadScene, loadSolution, SCENES } from '../../src/lessons/index.ts';
import { hashResponses, type ResponseHashes, resultDigest, type SavedRun } from '../../src/runs/index.ts';
import { advanceInline, createInlineRun, MILLISECOND, type SimTime } from '../../src/sim/index.ts';
import { IS_EXHAUSTIVE } from '../scale.ts';

const EXTRA_LATENCIES_MS = IS_EXHAUSTIVE ? [1, 2, 3, 5] : [5];

const failuresOf = (report: readonly ReportEntry[]) => report.filter(({ isFailure }) => isFailure);

/**
 * Plays scenes with `extraLatency` added to every link, to show that their expectations do not depend on exact timing.
 *
 * @returns the failures
 */
async function dryRun(scenes: readonly SceneSource[], extraLatency: SimTime): Promise<readonly ReportEntry[]> {
  const report: ReportEntry[] = [];
  for (const scene of scenes) {
    const { latency, clientLatency, uneven } = scene.scenario;
    const scenario = {
      ...scene.scenario,
      latency: latency + extraLatency,
      clientLatency: clientLatency + extraLatency,
      uneven: Object.fromEntries(Object.entries(uneven).map(([link, own]) => [link, own + extraLatency])),
    };
    await playScene({ ...scene, scenario }, report);
  }
  return failuresOf(report);
}

/** No expectation may depend on a few milliseconds of latency. */
async function expectTolerant(scenes: readonly SceneSource[]): Promise<void> {
  for (const slower of EXTRA_LATENCIES_MS) expect([slower, await dryRun(scenes, slower * MILLISECOND)]).toEqual([slower, []]);
}

function expectDigests({ scenario, journal, digests, end }: SavedRun): void {
  expect(digests.at(-1)?.at).toBe(end);
  const run = createInlineRun(scenario, { journal });
  const answers: ResponseHashes = new Map();
  for (const { at, digest } of digests) {
    if (at <= run.kernel.now) continue;
    hashResponses(answers, advanceInline(run, at).notifications);
    expect(resultDigest(run, answers), `at ${at}`).toBe(digest);
  }
}

function expectUpToDate({ path, text }: CompiledFile): void {
  expect(readFileSync(path, 'utf8'), `${path} is out of date: npm run lesson -- --ours`).toBe(text);
}

it('the catalog lists the sources', () => expectUpToDate(catalogFile(readCatalog())));

describe.each(LESSONS)('$id', ({ id }) => {
  it('meets its expectations', async () => {
    const lesson = await compileLesson(id);
    const { source, compiled } = lesson;
    expectUpToDate(lessonFile(lesson));
    expect(failuresOf(compiled.report)).toEqual([]);
    const { solution = [], wrongSolution = [], hints = [] } = source.challenge ?? {};
    expect([solution, wrongSolution, hints].map((list) => list.length > 0)).toEqual(Array(3).fill(id !== INTRO_ID));
    expect((await loadSolution(id)) !== undefined, 'solutions.ts words the solution').toBe(id !== INTRO_ID);
    await expectTolerant(source.scenes);
  });
  it('plays to its digests', async () => {
    const { scenes: runs, challenge } = await loadLesson(id);
    for (const run of challenge ? [...runs, challenge.run] : runs) expectDigests(run);
  });
});

describe.each([
  ...DRILLS.map(({ id }) => ({ id, compile: compileDrill, load: async () => (await loadDrill(id)).challenge.run })),
  ...SCENES.map(({ id }) => ({ id, compile: compileScene, load: () => loadScene(id) })),
])('$id', ({ id, compile, load }) => {
  it('meets its expectations', async () => {
    const { source, report, file } = await compile(id);
    expectUpToDate(file);
    expect(failuresOf(report)).toEqual([]);
    expect(source.goal && source.solution.length).toBeGreaterThan(0);
    await expectTolerant([await withBackup(source, [])]);
  });
  it('plays to its digest', async () => expectDigests(await load()));
});
