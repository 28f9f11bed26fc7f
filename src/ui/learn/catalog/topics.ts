/** Assigns the built-in content to the catalog's topics, and gives the content of a path in the same form. */
import { DRILLS, LESSONS, type LessonSummary, lessonsOf, PATHS, type PathId } from '../../../lessons/index.ts';
import type { ExerciseKind } from '../../../practice/index.ts';
import type { UnsafeSwitch } from '../../../workers/index.ts';
import type { ExhibitId } from '../../core/stores/overlay.ts';

/** In the order of the course's chapters: a topic has the lessons of one chapter. */
export const TOPIC_IDS = ['replication', 'elections', 'logSafety', 'partitions', 'dataModel', 'operations'] as const;
export type TopicId = (typeof TOPIC_IDS)[number];

export interface CatalogContent {
  /** From 1. A path has none. */
  readonly chapter?: number;
  readonly lessons: readonly LessonSummary[];
  readonly drills?: typeof DRILLS;
  readonly exercises?: readonly ExerciseKind[];
  readonly scenes?: readonly string[];
  readonly exhibits?: readonly ExhibitId[];
  readonly switches: readonly UnsafeSwitch[];
}

const TOPICS: Readonly<Record<TopicId, Omit<CatalogContent, 'lessons'>>> = {
  replication: {
    exercises: ['append', 'commit'],
    exhibits: ['lostWrites', 'majorities'],
    switches: ['answer-before-commit', 'next-index-from-1', 'no-fsync', 'ignore-rejection-hint', 'match-from-log-length'],
  },
  elections: {
    exercises: ['vote', 'termAndRole', 'electable'],
    scenes: ['firstElection', 'splitVote'],
    switches: ['count-only-own-vote', 'forget-vote', 'keep-vote', 'append-clears-vote', 'count-stale-votes', 'never-step-down'],
  },
  logSafety: {
    exercises: ['possible', 'safe'],
    scenes: ['figure7', 'figure8'],
    switches: [
      'skip-up-to-date-check',
      'strictly-newer-log',
      'longest-log-wins',
      'last-term-only',
      'term-and-length',
      'skip-prev-log-check',
      'always-truncate',
      'keep-match-index',
      'raw-heartbeat-commit',
      'commit-old-term-entries',
      'commit-scan-stops',
    ],
  },
  partitions: {
    scenes: ['twoLeaders'],
    switches: ['half-is-quorum', 'obey-old-leader', 'no-check-quorum', 'local-read', 'lease-read', 'read-before-first-commit'],
  },
  dataModel: {
    scenes: ['leaseEnding'],
    exhibits: ['transaction', 'protocols', 'goProgram'],
    switches: ['revoke-without-quorum'],
  },
  operations: {
    // Any other topic would give away the cause of a drill.
    drills: DRILLS,
    scenes: ['farBehind', 'fullStore'],
    switches: ['no-joint-consensus', 'applied-index-without-data'],
  },
};

export function contentOfTopic(topic: TopicId): CatalogContent {
  const chapter = TOPIC_IDS.indexOf(topic) + 1;
  return { ...TOPICS[topic], chapter, lessons: LESSONS.filter((lesson) => lesson.chapter === chapter) };
}

export function contentOfPath(path: PathId): CatalogContent {
  const { hasDrills, switches } = PATHS[path];
  return { lessons: lessonsOf(path), drills: hasDrills ? DRILLS : [], switches };
}
