/** Messages of the tutorial checklist. */
import { lazyGroup } from './lazyGroup.ts';

export const tutorial = {
  title: 'Follow the tutorial',
  lead: 'The beginner’s page “Etcd入门使用”, line by line: a click opens the place where it can be seen and done.',
  search: 'Search',
  searchHint: 'lease, watch, 任期 …',
  visited: (visited: number, all: number) => `${visited} of ${all} visited`,
  isVisited: 'visited',
  goOn: (row: number) => `Go on at ${row}`,
  nothing: 'No line has these words.',
  close: 'Close',
  /** Names the target that a row opens. */
  lesson: (title: string) => `Lesson: ${title}`,
  scene: (title: string) => `Scene: ${title}`,
  page: 'On the page',
  scenes: 'Scenes',
  run: (row: number) => `Tutorial, ${row}`,
  at: (row: number, all: number) => `Tutorial ${row}/${all}`,
  list: 'All lines of the tutorial',
  before: 'The line before',
  next: 'The next line',
  leave: 'Leave the tutorial',
};

export const tutorialMessages = lazyGroup('tutorial', tutorial);
