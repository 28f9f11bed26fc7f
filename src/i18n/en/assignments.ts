/** Messages for making an assignment, working on it and handing it in. */

const MAY_EVICT = 'The browser may delete stored data when it needs space, or if you do not visit for a while (in Safari, a week).';

export const assignments = {
  assignments: 'Assignments',
  assignment: 'Assignment',
  intro: 'Choose tasks and send your students one link or file. They send back a file or a link, which you grade here.',
  inThisBrowser: 'Assignments in this browser',
  createdAt: (date: string) => `Created ${date}`,
  receivedAt: (date: string) => `Received ${date}`,
  unreadable: 'The stored copy cannot be read. Open its link or file.',
  open: 'Open',
  showFile: 'File',
  showLink: 'Link',
  grade: 'Grade',
  gradeSubmissions: 'Grade submissions',
  remove: (name: string) => `Remove ${name}`,
  confirmRemove: 'Remove for good',

  newAssignment: 'New assignment',
  title: 'Title',
  language: 'Language',
  startOverNote:
    'Students can start over, which erases their first answers. Under the same name they get the same questions and exercises again, and the submission does not show it. So use the scores for practice, not for an exam.',
  languageNote: 'One language makes the link shorter',
  bothLanguages: 'English and 中文',
  lessons: 'Lessons and their challenges',
  challenge: 'Challenge',
  drills: 'Incident drills',
  ownLessons: 'Your own lessons',
  ownLessonsNotStored: 'This browser cannot store your lessons. Create the assignment before you close or reload the page.',
  ownChallenges: 'Your own challenges',
  ofCurrentRun: 'current run',
  noOwnChallenge:
    'The current run has no challenge. Prepare a cluster, choose Teach → Make a challenge, and come back to this draft.',
  draftNotStored: 'This browser cannot store the draft. Create the link before you close or reload the page.',
  ownQuestions: 'Your own questions',
  question: (number: number) => `Question ${number}`,
  addQuestion: 'Add a question',
  checkRight: 'Check the box of the right answer.',
  checkAllRight: 'Check the box of every right answer. Students must choose exactly these.',
  figureQuestions: 'Questions about logs',
  howToAddFigure: 'Enter logs in the log editor, in the Teach menu, and press Add to assignment. The right answers are computed.',
  openLogEditor: 'Open the log editor',
  figureHint:
    'Asking who can win or what is safe suggests that the logs can occur. To avoid that hint, ask “Can these logs occur?” about separate figures.',
  rightAnswers: (answers: readonly string[]) => `Right: ${answers.join(', ')}`,
  exercises: 'Practice exercises',
  exercisesNote: 'Check the kinds to ask. Each student gets their own exercises, drawn from their name.',
  exerciseCount: 'Number of exercises',
  invalidCount: (min: number, max: number) => `Enter a number of exercises from ${min} to ${max}, at least one for each kind.`,
  chosenCount: (count: number) => `${count} chosen`,
  size: (count: number, minutes: number) =>
    count === 0 ? 'No tasks yet' : `${count} ${count === 1 ? 'task' : 'tasks'}, about ${minutes} min`,
  clear: 'Clear',
  undoClear: 'Undo',
  createFile: 'Create file',
  create: 'Create link',
  needsTasks: (max: number) => `Choose 1 to ${max} tasks.`,
  needsTitle: 'Enter a title.',
  invalidQuestion: (number: number) => `Question ${number} needs a text, two answers and a right one.`,

  sendToStudents: (hasLink: boolean): string =>
    hasLink
      ? 'Send your students the link, or the file, which they drop on the page.'
      : 'Students who have etcdscope already need only the assignment’s own file, which they drop on the page.',
  keepFile:
    'This browser remembers the assignment. To grade anywhere else, you need its file or link. Any change makes a new assignment.',
  isNew:
    'This is a new assignment: the draft or its lessons have changed since you first made one with this title. The earlier one still works, and its submissions are graded separately.',
  mustKeepFile: 'This browser could not store the assignment. Save the file: you need it for grading.',
  answersInLink: 'A determined student can read the right answers out of the link or file. Challenges are verified by replay.',
  back: 'Back',
  tryAsStudent: 'Open as a student',
  saveFile: 'Save as file',
  onlyFile: 'This is too large for a link. Send the file.',
  longLink: (length: number) => `The link has ${length.toLocaleString('en')} characters. If a chat program cuts it, send the file.`,

  cannotOpen: 'This assignment cannot be opened',
  askForFile: 'You can also ask your teacher for the file and drop it on this page.',
  tasks: 'Tasks',
  backToTasks: 'Back to the tasks',
  leave: 'Leave the assignment',
  rules: 'Your first answer to each question counts.',
  challengeRules: ' You can try a challenge as often as you like.',
  progressStored: ' Your progress is stored in this browser.',
  onlyProgressStored: ' This browser has stored your progress, but not the assignment: keep its link or file.',
  mayEvictProgress: ` ${MAY_EVICT} Hand in before a long break.`,
  mayEvictAssignment: ` ${MAY_EVICT}`,
  doneCount: (done: number, all: number) => `${done} of ${all} done`,
  types: { lesson: 'Lesson: ', challenge: 'Challenge: ', question: 'Question: ' },
  lessonStatus: { open: 'Not started', begun: 'In progress', done: 'Completed' },
  challengeStatus: { open: 'Not tried', begun: 'Tried, not solved yet', done: 'Passed' },
  answeredCount: (answered: number, all: number) => `${answered} of ${all} ${all === 1 ? 'question' : 'questions'} answered`,
  start: 'Start',
  resume: 'Continue',
  tryAgain: 'Try again',
  reopen: 'Open',
  notCommitted: 'Selected but not submitted. Go back and press Submit answer.',
  applies: (applies: boolean, isChosen: boolean): string => {
    if (applies) return isChosen ? 'Applies.' : 'Applies, but you did not choose it.';
    return isChosen ? 'Does not apply, but you chose it.' : 'Does not apply.';
  },
  askName:
    'Your exercises are drawn from your name, and you hand in under that name. Check it now: to change it later, you must start over.',
  fixName: 'Start with this name',
  fixedName: 'Your exercises were drawn from this name. To change it, you must start over.',
  exerciseNumber: (number: number, count: number, name: string) => `Exercise ${number} of ${count} for ${name}`,
  previous: 'Previous',
  notStored: 'This browser cannot store your progress. Hand in before you close or reload the page.',
  notStoredShort: 'Progress is not stored',
  confirmLeave: 'This browser could not store your progress. It is lost when you close or reload the page. Leave anyway?',

  startOver: 'Start over…',
  startOverWarning:
    'Starting over deletes the name, answers and attempts for this assignment in this browser, in all tabs. This cannot be undone.',
  keepSubmission: 'If the work so far still has to be handed in, save its submission first.',
  confirmStartOver: 'Delete and start over',

  handIn: 'Hand in…',
  allDone: 'You have done every task.',
  stillOpen: 'Still open. You can hand in without these:',
  name: 'Your name',
  needsName: 'Enter your name to get your file and link.',
  sendToTeacher: (hasLink: boolean) =>
    `${hasLink ? 'Send your teacher the link or the file' : 'Save your answers as a file, and send that to your teacher'}; the page sends nothing. If you continue afterwards, hand in again.`,
};
