/** Assigns the built-in content to the catalog's topics, and gives the content of a path in the same form. */
import {
  DRILLS,
  LESSONS,
  type LessonSummary,
  lessonsOf,
  PATHS,
  type PathId,
  TOPIC_IDS,
  type TopicId,
} from '../../../lessons/index.ts';
import type { ExerciseKind } from '../../../practice/index.ts';
import type { UnsafeSwitch } from '../../../workers/index.ts';
import { listSwitches } from '../../components/unsafe/switchTable.ts';
import type { ExhibitId } from '../../core/stores/overlay.ts';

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

const TOPICS: Readonly<Record<TopicId, Omit<CatalogContent, 'lessons' | 'switches'>>> = {
  replication: {
    exercises: ['append', 'commit'],
    exhibits: ['lostWrites', 'majorities'],
  },
  elections: {
    exercises: ['vote', 'termAndRole', 'electable'],
    scenes: ['firstElection', 'splitVote'],
  },
  logSafety: {
    exercises: ['possible', 'safe'],
    scenes: ['figure7', 'figure8'],
  },
  partitions: {
    exercises: ['history'],
    scenes: ['twoLeaders'],
  },
  dataModel: {
    exercises: ['keyMetadata', 'get', 'watch', 'txn'],
    scenes: ['leaseEnding'],
    exhibits: ['transaction', 'protocols', 'goProgram'],
  },
  operations: {
    // Any other topic would give away the cause of a drill.
    drills: DRILLS,
    scenes: ['farBehind', 'fullStore'],
  },
};

export function contentOfTopic(topic: TopicId): CatalogContent {
  const chapter = TOPIC_IDS.indexOf(topic) + 1;
  const switches = listSwitches((listing) => listing.topic === topic, 'position');
  return { ...TOPICS[topic], chapter, switches, lessons: LESSONS.filter((lesson) => lesson.chapter === chapter) };
}

export function contentOfPath(path: PathId): CatalogContent {
  const { hasDrills, switches } = PATHS[path];
  return { lessons: lessonsOf(path), drills: hasDrills ? DRILLS : [], switches };
}
