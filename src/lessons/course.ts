/** The chapters of the course, and the paths through it. A lesson names its chapter in its source. */
import type { UnsafeSwitch } from '../sim/index.ts';
import type { BilingualText } from './types.ts';

/** The id of the first lesson, which has no challenge. */
export const INTRO_ID = 'intro';

/** The introduction's sections, by the `id` of the caption that begins each. */
export const INTRO_SECTIONS: Readonly<Record<string, BilingualText>> = {
  oneServer: { en: 'One server', zh: '单机读写' },
  replication: { en: 'Replication', zh: '日志复制' },
  elections: { en: 'Elections', zh: '选举' },
  partitions: { en: 'Partitions', zh: '网络分区' },
  store: { en: 'Store and watch', zh: '存储与监听' },
};

/** The titles, from chapter 1 on. */
export const CHAPTERS: readonly BilingualText[] = [
  { en: 'Replication and majorities', zh: '日志复制与多数派' },
  { en: 'Elections and terms', zh: '选举与任期' },
  { en: 'Log safety', zh: '日志安全' },
  { en: 'Partitions, failures and clients', zh: '分区、故障与客户端' },
  { en: 'etcd’s data model', zh: 'etcd 数据模型' },
  { en: 'Membership and snapshots', zh: '成员变更与快照' },
];

/** The catalog's topics, in the same order: a topic has the lessons of one chapter. */
export const TOPIC_IDS = ['replication', 'elections', 'logSafety', 'partitions', 'dataModel', 'operations'] as const;
export type TopicId = (typeof TOPIC_IDS)[number];

/** The paths that start with the introduction, and assume nothing else: Use etcd and Understand Raft. Path ids are stored. */
export const ENTRY_PATH_IDS = ['beginners', 'raftBasics'] as const;
export const PATH_IDS = [...ENTRY_PATH_IDS, 'raftCourse', 'operators', 'class'] as const;
export type PathId = (typeof PATH_IDS)[number];

/** A selection of the course for one audience. */
export interface LearningPath {
  /** Ids, in the order to take them. */
  readonly lessons: readonly string[];
  /** The lab's switches to try afterwards. */
  readonly switches: readonly UnsafeSwitch[];
  readonly hasDrills: boolean;
}

export const PATHS: Readonly<Record<PathId, LearningPath>> = {
  beginners: { lessons: [INTRO_ID, 'L25', 'L17', 'L18', 'L20', 'L16', 'L24', 'L26'], switches: [], hasDrills: false },
  raftBasics: {
    lessons: [INTRO_ID, 'L01', 'L02', 'L05', 'L06', 'L03', 'L08', 'L10', 'L11', 'L12'],
    switches: [],
    hasDrills: false,
  },
  raftCourse: {
    lessons: ['L06', 'L08', 'L03', 'L10', 'L11', 'L14', 'L16'],
    switches: ['commit-old-term-entries', 'forget-vote', 'skip-prev-log-check', 'always-truncate', 'read-before-first-commit'],
    hasDrills: false,
  },
  operators: {
    lessons: ['L02', 'L07', 'L13', 'L21', 'L22', 'L23'],
    switches: ['no-check-quorum', 'revoke-without-quorum'],
    hasDrills: true,
  },
  // Fills 45 minutes.
  class: { lessons: ['L01', 'L02', 'L05', 'L11', 'L12', 'L14', 'L13', 'L18'], switches: [], hasDrills: false },
};
