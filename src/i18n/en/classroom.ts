/** Messages of classroom mode: the presenter notes window and the projected page. */
import { lazyGroup } from './lazyGroup.ts';

export const classroom = {
  title: 'Class mode',
  intro:
    'This window switches to large text without controls, for the projector. A second window has your speaker notes, the answers, and the Next, Back and Reveal buttons. With a single or mirrored screen, close that window and the buttons move here.',
  projectorNote:
    'The projector shows this run’s notes and questions in full. Only your window shows unrevealed answers, the next note and the remaining time.',
  annotationsNote:
    'Class mode pauses at each note or question of the current run. This run has none, so the 45-minute class plays, or the path that you chose in Learn.',
  minutes: 'Class length in minutes',
  openNotes: 'Open speaker notes',
  popupBlocked: 'The browser blocked the second window. Open it here:',
  notes: 'Speaker notes',
  notesTitle: 'etcdscope: speaker notes',
  waiting: 'Waiting for the projector window to load. If you closed it, close this window too.',
  ended: 'The class has ended. You can close this window.',
  position: (past: number, all: number) => `${past} of ${all}`,
  playing: 'Playing to the next stop.',
  playingFreely: 'Playing.',
  lessonComplete: 'The lesson is complete.',
  nextLesson: (title: string) => `Next lesson: “${title}”.`,
  leftLesson: 'You left the lesson: the projector shows a separate cluster.',
  backToLesson: 'Back to the lesson',
  noNote: 'No note at this point.',
  rightAnswer: 'The right answer.',
  shown: 'The answer is shown on the projector.',
  hidden: 'The answer is not shown on the projector yet.',
  voteLabels: ['Votes', 'Votes after discussion'],
  votesHint: 'One number per answer, such as 12 5 20 3',
  /** Validation errors for the vote counts that the teacher enters. */
  voteErrors: { words: 'Enter numbers only.', many: 'More numbers than answers.' },
  record: 'Record',
  next: 'Up next',
  nothingNext: 'That was the last stop.',
  advance: { next: 'Next', skip: 'Skip ahead', play: 'Play', pause: 'Pause' },
  back: 'Back',
  reveal: 'Reveal',
  end: 'End class',
  remaining: (minutes: number) => (minutes < 0 ? `${-minutes} min over` : `${minutes} min left`),
  elapsed: (minutes: number) => `${minutes} min elapsed`,
  of: 'of',
  votes: 'Show of hands',
  rounds: ['first vote', 'after discussion'],
  vote: (letter: string, counts: readonly number[]) => `${letter}: ${counts.join(', then ')}`,
  notesClosed: 'Speaker notes are closed',
  reopen: 'Reopen',
  keys: 'Keys: → next, ← back, Enter reveal',
};

export const classroomMessages = lazyGroup('classroom', classroom);
