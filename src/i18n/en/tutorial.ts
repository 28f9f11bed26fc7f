/** Messages of the tutorial checklist. */

export const tutorial = {
  title: 'Article companion',
  lead: 'Follows the beginner’s article “Etcd入门使用” point by point. Click a topic to try it.',
  search: 'Search',
  searchHint: 'lease, watch, 任期 …',
  visited: (visited: number, all: number) => `${visited} of ${all} visited`,
  isVisited: 'visited',
  continueAt: (row: number) => `Continue at topic ${row}`,
  noMatches: 'No matching topics.',
  /** Names the target that a row opens. */
  lesson: (title: string) => `Lesson: ${title}`,
  scene: (title: string) => `Scene: ${title}`,
  page: 'Hands-on',
  run: (row: number) => `Tutorial, topic ${row}`,
  at: (row: number, all: number) => `Tutorial ${row}/${all}`,
  opening: 'Opening…',
  runCommand: 'Run',
  runStep: (step: number, all: number) => `Run ${step}/${all}`,
  restart: 'Start over',
  reopen: 'Open',
  back: 'Back to the topic',
  list: 'All topics',
  previous: 'Previous topic',
  next: 'Next topic',
  leave: 'Leave the tutorial',
};
