/** Messages about saving, opening and sharing runs that belong in the main bundle, such as menu items and toasts. */
export const persistence = {
  choose: 'Open a run',
  picture: 'Export image',
  library: 'Saved runs',
  lessons: 'Lessons',
  tutorial: 'Tutorial · 入门教程',
  opened: (title: string, ignored: readonly string[]) => {
    const said = title === '' ? 'Opened a run' : `Opened: ${title}`;
    return ignored.length === 0 ? said : `${said}. Ignored unknown fields: ${ignored.join(', ')}`;
  },
  gaveUp: 'Opening the run was cancelled',
  unkept: 'Browser storage is unavailable: changes are lost on reload.',
  backToMyRun: { long: 'Back to my run', short: 'My run' },
  toPreviousRun: { long: 'My previous run', short: 'Previous' },
  returned: 'Your run was restored',
  left: 'Your previous run is still available',
  takeLeft: 'Resume it',
  whole: 'Open in etcdscope',
  newVersion: 'An update is available. Your run will be kept.',
  takeVersion: 'Update',
  send: 'Share',
  past: (percent: number) => `Restoring history: ${percent}%`,
  comparePreVote: 'With and without PreVote',
  goOn: 'Branch from here',
  goOnTitle: 'Start a new branch at this point. The current branch is kept.',
  branched: (done: string) => (done === '' ? 'Started a new branch' : `${done}. Started a new branch`),
  backInFuture: 'Returned to the previous branch',
  mark: 'Add a note or question',
};
