/**
 * Reads and writes recent runs. Each is two records in the branch store: the run with its branches and consoles, and its summary.
 */

import { switchesOf } from '../../../workers/index.ts';
import { disclose } from '../../core/arrangement/disclose.ts';
import { type Activity, FREE, SCENE } from '../../core/stores/activity.ts';
import type { SerializedTree } from '../../core/stores/branches.ts';
import type { RecentRun } from '../../core/stores/recentRuns.ts';
import type { SerializedRun } from '../../core/stores/serializedRun.ts';
import type { TabRun } from '../../persistence/autosaveDb.ts';
import type { TabHistory } from '../../persistence/autosaveRecords.ts';
import { listKeys, readSummaries, readTree, writeSummary, writeTree } from '../../persistence/branchDb.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';
import { isActivity, migrateActivity } from '../../persistence/storedActivity.ts';

/** Release 7237d82 stored the run that a lesson replaced under this prefix and the tab's name. */
const LEGACY_PREFIX = 'before the lesson ';

/** Includes the tab, so that a duplicated tab never overwrites the original's records. */
export function recentKey(tab: string, id: string): string {
  return `recent ${tab} ${id}`;
}

/**
 * The stored history of a tab, or one inferred from the records of an earlier release.
 * @param isContinued by this page, after a reload
 */
export function historyOf(tab: string, run: Omit<TabRun, 'savedAt'>, isContinued: boolean): TabHistory & { activity: Activity } {
  const { info, keys, activity }: TabHistory = run.history ?? {
    info: { id: tab, isGuided: isContinued && WEB_STORAGE.legacyLesson.read() !== undefined, isEdited: looksEdited(run) },
    keys: [recentKey(tab, migratedId(tab))],
  };
  return { info, keys, activity: isActivity(activity) ? activity : migrateActivity(info, isContinued ? info.id : undefined) };
}

/** Earlier releases did not record edits, so anything beyond the page's example counts as one. */
function looksEdited({ journal, undone, examples, about, sessions }: SerializedRun): boolean {
  return (
    journal.some(({ action }) => action.type !== 'call' || action.call > examples.exampleCalls) ||
    undone.length + about.marks.length > 0 ||
    (sessions?.tabs ?? []).some(({ session }) => session.history.length > 0)
  );
}

function migratedId(tab: string): string {
  return `lesson-${tab}`;
}

export function writeRecent(
  head: Pick<RecentRun, 'key' | 'id' | 'kind' | 'leftAt' | 'sketch' | 'activity'>,
  serialized: SerializedTree,
): RecentRun | undefined {
  const run = serialized.left.get(serialized.tree.present);
  if (run === undefined) return undefined;
  const { about, scenario, live, sessions } = run;
  const summary: RecentRun = {
    ...head,
    title: about.title,
    members: head.sketch?.members.length ?? scenario.members,
    unsafe: disclose({ activity: isActivity(head.activity) ? head.activity : FREE }).switches ? switchesOf(scenario) : [],
    length: live,
    lastCommand:
      sessions?.tabs
        .find(({ client }) => client === sessions.active)
        ?.session.history.at(-1)
        ?.slice(0, 100) ?? '',
  };
  writeTree(head.key, serialized);
  writeSummary(head.key, summary);
  return summary;
}

/** From the list of recent runs, only an edited scene is reopened with its activity. */
export function activityOfRecent(summary: RecentRun): Activity {
  if (summary.kind !== 'scene') return FREE;
  if (!isActivity(summary.activity)) return migrateActivity({ ...summary, isScene: true });
  return summary.activity.type === 'tutorial' ? SCENE : summary.activity;
}

export function deleteRecent(key: string): void {
  writeTree(key, undefined);
  writeSummary(key, undefined);
}

/** Of all tabs. Migrates the records of earlier releases first. */
export async function listRecent(): Promise<readonly RecentRun[]> {
  for (const legacy of await listKeys(LEGACY_PREFIX)) {
    const serialized = await readTree(legacy);
    if (serialized === undefined) continue;
    const tab = legacy.slice(LEGACY_PREFIX.length);
    const isEdited = serialized.left.size > 1 || [...serialized.left.values()].some(looksEdited);
    const kind = isEdited ? 'own' : 'untouched';
    writeRecent(
      { key: recentKey(tab, migratedId(tab)), id: migratedId(tab), kind, leftAt: serialized.savedAt ?? 0, sketch: undefined },
      serialized,
    );
    writeTree(legacy, undefined);
  }
  // Release 0.3.0 and earlier stored the kind 'guided' as 'exercise'.
  return (await readSummaries()).map((summary) => (String(summary.kind) === 'exercise' ? { ...summary, kind: 'guided' } : summary));
}
