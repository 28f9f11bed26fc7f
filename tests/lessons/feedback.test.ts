/**
 * Walks every built-in challenge along its temptation and back, and checks the feedback that the student reads on the way.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { playScene, playSteps, withBackup } from '../../src/compiler/compile.ts';
import { readDrill, readSource } from '../../src/compiler/readLessonFile.ts';
import { DRILLS, INTRO_ID, Judge, LESSONS, loadDrill, loadLesson } from '../../src/lessons/index.ts';
import { advanceInline, createInlineRun, initialStoreOf, MILLISECOND, packRows } from '../../src/sim/index.ts';
import { createRecording, record } from '../../src/view/index.ts';
import { withChallenge } from './withChallenge.ts';

/** Stands for the steps of the challenge's own solution, at the end of a way back. */
const SOLUTION = 'solution';

/** The steps after the temptation. For any other challenge, the way back is Start over. */
const WAYS_BACK: Readonly<Record<string, readonly string[]>> = {
  L01: [SOLUTION],
  L02: ['start n3', 'wait 4s', 'n1$ put x 3'],
  L04: ['n1$ put noop 4'],
  L07: ['heal', SOLUTION],
  L13: ['stop n3', SOLUTION],
  L14: ['heal', 'wait 3s', SOLUTION],
  L17: ['n1$ del k', 'n1$ put pet fish', 'n1$ put k 1', 'n1$ put k 2', 'n1$ put k 3'],
  L18: [SOLUTION],
  L21: ['n1$ compaction 4'],
  L25: [SOLUTION],
  noSpace: [SOLUTION],
  oneWayPartition: [SOLUTION],
  pausedLockHolder: [SOLUTION],
  restoreBackup: ['n1$ rm -r n1.bak n2.bak n3.bak', SOLUTION],
  slowDisk: [SOLUTION],
  wipedMember: ['wipe n3', SOLUTION],
};

/** Each change of the feedback, and then the outcome. */
async function walk(id: string, isTempted: boolean, way: readonly string[]): Promise<readonly string[]> {
  const isDrill = DRILLS.some((drill) => drill.id === id);
  const yaml = readFileSync(`src/lessons/sources/${isDrill ? 'drills/' : ''}${id}.yaml`, 'utf8');
  const read = (text: string) => (isDrill ? readDrill : readSource)(text, id).challenge ?? expect.fail(`${id} has a challenge`);
  const lines = way.flatMap((line) => (line === SOLUTION ? [] : [line, 'wait 500ms']));
  const own = `  solution:\n    - do: ${JSON.stringify(lines)}`;
  const source = read(yaml);
  const opening = await withBackup(source, []);
  const steps = [
    ...(isTempted ? source.wrongSolution : []),
    ...(lines.length > 0 ? read(yaml.replace(/ {2}solution:.*(?=\n {2}temptation:)/s, () => own)).solution : []),
    ...(way.includes(SOLUTION) ? source.solution : []),
  ];
  const { player } = await playScene(opening, []);
  player.abandonCommands();
  await playSteps(player, steps, [], { isQuiet: true });
  const { scenario, journal } = player.run.kernel;
  const run = createInlineRun(scenario, { journal: [...journal] });
  const recording = createRecording(scenario.members, scenario);
  recording.initialStore = initialStoreOf(scenario);
  const end = player.at + MILLISECOND;
  const released = advanceInline(run, end);
  record(recording, { ...released, rows: packRows(released.rows) }, end);

  const { challenge } = isDrill ? await loadDrill(id) : withChallenge(await loadLesson(id));
  const judge = new Judge(challenge, recording);
  const shown: string[] = [];
  for (let until = challenge.run.end; until <= end && judge.verdict === undefined; until += MILLISECOND) {
    const verdict = judge.advance(journal, until);
    const text = challenge.missed[(verdict ?? judge).miss ?? -1]?.text.en;
    const line = text && judge.isMissEarlier ? '(marked as earlier)' : text;
    if (line !== undefined && line !== shown.at(-1)) shown.push(line);
  }
  return [...shown, judge.verdict?.outcome ?? 'unfinished'];
}

test.each([...LESSONS, ...DRILLS].map(({ id }) => id).filter((id) => id !== INTRO_ID))('%s', async (id) => {
  const wayBack = WAYS_BACK[id];
  const shown = [...(await walk(id, true, wayBack ?? []))];
  if (wayBack === undefined) shown.push('(Start over)', ...(await walk(id, false, [SOLUTION])));
  expect(shown.join('\n')).toMatchSnapshot();
  expect(['solved', 'impossible']).toContain(shown.at(-1));
});

test('feedback stays current until the student acts, even if its condition has ended', async () => {
  expect(await walk('L01', true, ['wait 30s'])).toEqual([expect.stringContaining('160 ms'), 'unfinished']);
});

test('feedback is earlier right after the correction, and current again when the mistake is repeated', async () => {
  const tooEarly = expect.stringContaining('too early');
  expect(await walk('L17', false, ['n1$ put k 1', 'n1$ del k'])).toEqual([tooEarly, '(marked as earlier)', 'unfinished']);
  const shown = await walk('L17', false, ['n1$ put k 1', 'n1$ del k', 'n1$ put k 1']);
  expect(shown).toEqual([tooEarly, '(marked as earlier)', tooEarly, 'unfinished']);
});

test('the feedback about a leader change is earlier once that leader has crashed too', async () => {
  const shown = await walk('L20', false, ['stop n1', 'wait 3s', 'stop leader']);
  expect(shown).toEqual([expect.stringContaining('leader change'), '(marked as earlier)', 'unfinished']);
});
