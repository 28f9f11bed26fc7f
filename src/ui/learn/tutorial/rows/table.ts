/** The tutorial's content, which follows a Chinese beginner's tutorial point by point: each claim, how to see it here, and a correction where needed. */
import { DATA_MODEL } from './dataModel.ts';
import { INTRODUCTION } from './introduction.ts';
import { RAFT } from './raft.ts';
import type { Section, TutorialRow } from './row.ts';
import { USAGE } from './usage.ts';

export const SECTIONS: readonly Section[] = [...INTRODUCTION, ...RAFT, ...DATA_MODEL, ...USAGE];

/** A row's number is its position, counted from 1. Stored progress refers to it. */
export const ROWS: readonly TutorialRow[] = SECTIONS.flatMap(({ rows }) => rows);
