/**
 * The compiled built-in lessons and scenes match their sources and meet their expectations, also with slightly slower links. Each run
 * replays to its digests from its journal alone, and again from each of its questions.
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
import { DRILLS, INTRO_ID, LESSONS, loadDrill, loadLesson, loadScene, SCENES } from '../../src/lessons/index.ts';
import { hashResponses, type ResponseHashes, resultDigest, type SavedRun } from '../../src/runs/index.ts';
import { advanceInline, cloneInlineRun, createInlineRun, type InlineRun, MILLISECOND, type SimTime } from '../../src/sim/index.ts';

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
  for (const slower of [1, 2, 3, 5]) expect([slower, await dryRun(scenes, slower * MILLISECOND)]).toEqual([slower, []]);
}

/** Plays to each of the digests, then again from each question on. */
function playWithStepsBack({ scenario, journal, digests, marks, end }: SavedRun): void {
  expect(digests.at(-1)?.at).toBe(end);
  const questions = marks.filter(({ type }) => type === 'question').map(({ at }) => at);
  const playToEnd = (run: InlineRun, answers: ResponseHashes, isFirst: boolean) => {
    for (const [i, { at, digest }] of digests.entries()) {
      if (at <= run.kernel.now) continue;
      hashResponses(answers, advanceInline(run, at).notifications);
      expect([i, resultDigest(run, answers)]).toEqual([i, digest]);
      if (!isFirst || !questions.includes(at)) continue;
      const known = [...answers].map(([call, hash]) => [call, { ...hash }] as const);
      playToEnd(cloneInlineRun(run), new Map(known), false);
    }
  };
  playToEnd(createInlineRun(scenario, { journal }), new Map(), true);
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
    await expectTolerant(source.scenes);
  });
  it('plays to its digests, also after a step back', async () => {
    const { scenes: runs, challenge } = await loadLesson(id);
    for (const run of challenge ? [...runs, challenge.run] : runs) playWithStepsBack(run);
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
  it('plays to its digest', async () => playWithStepsBack(await load()));
});
