/** Messages about saving, opening and sharing runs that belong in the main bundle, such as menu items and toasts. */
export const persistence = {
  choose: 'Open a run',
  picture: 'A picture',
  library: 'My runs',
  lessons: 'Lessons',
  tutorial: 'Follow the tutorial · 跟着教程走',
  opened: (title: string, ignored: readonly string[]) => {
    const said = title === '' ? 'Opened a run' : `Opened: ${title}`;
    return ignored.length === 0 ? said : `${said}. Unknown here and left out: ${ignored.join(', ')}`;
  },
  gaveUp: 'The run was not opened',
  unkept: 'This browser keeps nothing for this page: changes are lost on reload.',
  backToMyRun: { long: 'Back to my run', short: 'My run' },
  toPreviousRun: { long: 'My previous run', short: 'Previous' },
  returned: 'Your run is back',
  left: 'The run that you left is still here',
  takeLeft: 'Go on with it',
  whole: 'Open in etcdscope',
  newVersion: 'A newer version of this page is here. Your run goes on in it.',
  takeVersion: 'Use it',
  send: 'Send this moment',
  past: (percent: number) => `The past is coming back: ${percent} %`,
  comparePreVote: 'With and without PreVote',
  goOn: 'Go on from here',
  goOnTitle: 'Another future begins at this moment. The one that was is kept beside it.',
  branched: (done: string) => (done === '' ? 'A new future. The old one is kept' : `${done}. The old future is kept`),
  backInFuture: 'Back in the future that was',
  mark: 'Say something at this moment',
};
