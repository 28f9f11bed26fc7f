/**
 * The companion's content, which follows a Chinese beginner's article point by point: each claim, how to see it here, and a
 * correction where needed.
 */
import { DATA_MODEL } from './dataModel.ts';
import { INTRODUCTION } from './introduction.ts';
import { RAFT } from './raft.ts';
import type { Section, TutorialRow } from './row.ts';
import { USAGE } from './usage.ts';

export const SECTIONS: readonly Section[] = [...INTRODUCTION, ...RAFT, ...DATA_MODEL, ...USAGE];

export const ROWS: readonly TutorialRow[] = SECTIONS.flatMap(({ rows }) => rows);

export function rowWithId(id: number | undefined): TutorialRow | undefined {
  return ROWS.find(({ ids }) => ids.some((each) => each === id));
}
