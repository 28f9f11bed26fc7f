/** Menu items and toasts about saving, opening and sharing runs. */
export const persistence = {
  openRun: 'Open a run',
  exportImage: 'Export image',
  saveRun: 'Save this run',
  opened: (title: string, ignored: readonly string[]) => {
    const message = title === '' ? 'Opened a run' : `Opened: ${title}`;
    return ignored.length === 0 ? message : `${message}. Ignored unknown fields: ${ignored.join(', ')}`;
  },
  openCancelled: 'Opening the run was cancelled',
  storageUnavailable: 'Browser storage is unavailable: changes are lost on reload.',
  backToMyRun: { long: 'Back to my cluster', short: 'My cluster' },
  runRestored: 'Your run was restored',
  previousRunAvailable: 'Your previous run is still available',
  resumePrevious: 'Resume it',
  openInApp: 'Open in etcdscope',
  newVersion: 'An update is available. Your run will be kept.',
  update: 'Update',
  share: 'Share',
  restoringHistory: (percent: number) => `Restoring history: ${percent}%`,
  comparePreVote: 'With and without PreVote',
  branchHere: 'Branch from here',
  branchHereTitle: 'Start a new branch at this point. The current branch is kept.',
  branched: (done: string, isPaused: boolean) =>
    `${done && `${done}. `}Started a new branch (see Timeline)${isPaused ? '. Press Play' : ''}`,
  notBranched: 'Your action did not run: its branch was cancelled, or another run was opening',
  tookOver: 'You have taken over',
  returnedToLesson: 'Returned to the lesson',
  returnedToBranch: 'Returned to the previous branch',
  addAnnotation: 'Add a note or question',
};
