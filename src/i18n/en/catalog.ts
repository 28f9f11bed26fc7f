/** Messages of the Learn dialog. */
import { lazyGroup } from './lazyGroup.ts';

export const catalog = {
  start: (title: string) => `Start: ${title}`,
  continue: (title: string) => `Continue: ${title}`,
  path: 'Path',
  wholeCourse: 'All lessons',
  paths: {
    beginners: { name: 'Beginners', about: 'From the first write to leases, in the order of the tutorial' },
    raftCourse: { name: 'Raft students', about: 'For a course in which you implement Raft' },
    operators: { name: 'Operators', about: 'For those who run etcd' },
    class: { name: '45-minute class', about: 'For one class, with a vote on each question' },
  },
  minutes: (minutes: number) => `${minutes} min`,
  summary: (done: number, all: number, minutes: number) => `${done} of ${all} lessons completed · ${minutes} min in all`,
  topicList: 'Topics',
  topics: {
    replication: 'Replication',
    elections: 'Elections',
    logSafety: 'Log safety',
    partitions: 'Partitions',
    dataModel: 'Data model',
    operations: 'Operations',
  },
  myPath: 'My path',
  homework: 'My homework',
  lessons: { title: 'Lessons', about: 'Predict what will happen, then watch it' },
  drills: { title: 'Incident drills', about: 'Diagnose and repair a broken cluster' },
  exercises: { title: 'Exercises', about: 'Apply Raft’s rules · about 1 min a question' },
  scenes: { title: 'Scenes', about: 'Experiment on a prepared cluster · about 5 min each' },
  exhibits: { title: 'Demonstrations', about: 'Try out one idea · about 3 min each' },
  labRuns: { title: 'Lab runs', about: 'Watch a cluster with one rule changed · about 2 min each' },
  chapter: (number: number, title: string) => `Chapter ${number}: ${title}`,
  isDone: 'completed',
  inProgress: 'in progress',
  challengeSolved: 'challenge solved',
  startOver: 'Start over',
  mixedInTopic: 'A mix of these',
  acrossTopics: 'Across topics',
  mixed: 'Mixed exercises',
};

export const catalogMessages = lazyGroup('catalog', catalog);
