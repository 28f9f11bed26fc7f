/**
 * A lesson's run is recognized by its actions wherever it was opened, and no longer once the user has acted.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import type { SavedRun } from '../../../../src/runs/index.ts';
import type { JournalEntry } from '../../../../src/sim/index.ts';
import { type ComparableRun, isUnmodifiedScene, sceneUpTo } from '../../../../src/ui/learn/lessons/player/sceneRun.ts';
import type { RunState } from '../../../../src/workers/index.ts';

/** A stub of the scene's run at time `at`. */
function comparableRun({ scenario, marks, journal }: SavedRun, planned: readonly JournalEntry[]): ComparableRun {
  return {
    scenario,
    journal: () => journal,
    planned: () => planned,
    pendingActions: () => [],
    state: () => ({ annotations: { title: '', marks } }) as unknown as RunState, // no other field is read
  };
}

test('each scene is recognized at every annotation, and modified runs are not', async () => {
  for (const { id } of LESSONS) {
    const { scenes } = await loadLesson(id);
    for (const scene of scenes)
      for (const { at } of scene.marks) {
        const { run, examples } = sceneUpTo(scene, at);
        expect(run.journal.length + examples.planned.length).toBe(scene.journal.length);
        expect(run.journal.every((entry) => entry.at < at)).toBe(true);
        // Renumbered, as after a reload.
        const again = { ...run, journal: run.journal.map((entry, order) => ({ ...entry, order: order + 7 })) };
        expect(isUnmodifiedScene(comparableRun(again, examples.planned), scene)).toBe(true);
        const userEntry: JournalEntry = { at, order: 99, action: { type: 'crash', member: 1 } };
        expect(isUnmodifiedScene(comparableRun({ ...run, journal: [...run.journal, userEntry] }, []), scene)).toBe(false);
      }
  }
});
