/** Messages of the dialogs that share a run and open a shared one. */
import { list } from './lists.ts';

export const share = {
  opening: 'Replaying the run to its saved position',
  openingAt: (at: string, goal: string) => `${at} of ${goal}`,
  cancel: 'Cancel',
  introAtPlayhead: (clock: string) =>
    `The link holds this run up to ${clock}, and opens there. It has at most the last lines of console output. Nothing is uploaded.`,
  sendWhole: (clock: string) =>
    `The link holds this run up to ${clock}, and plays it from the start. It has at most the last lines of console output. Nothing is uploaded.`,
  sendChallenge: 'The link holds this challenge, and opens at its start. Nothing is uploaded.',
  fileContent: (clock: string) => `The file holds the run up to ${clock}, with the consoles’ output.`,
  challengeFileContent: 'The file holds the challenge without your attempt.',
  queueNotShared: 'Commands that are still queued in a console are not shared.',
  standIns: 'Passwords that the console does not show are replaced by stand-ins:',
  exposedPasswords: (users: readonly string[]) =>
    `Included in clear text, because the challenge’s start or a restored snapshot needs it: the password of ${list(users)}.`,
  withAttempt: 'Include my attempt',
  playFromStart: 'Play from the start',
  activeBranchOnly: 'Only the current branch is shared.',
  partialLesson:
    'Only the cluster on screen is saved or shared, as far as you have played it. The rest of the lesson and your answers are not included.',
  code: 'QR code of the link',
  dense: 'The link is long, so the QR code is dense: scan it from close up.',
  tooLongForQrCode: 'The link is too long for a QR code.',
  link: 'Link',
  copy: 'Copy link',
  copied: 'Copied',
  save: 'Save as a file',
  unsaved: 'The file was not saved, because etcdscope could not open it again.',
  exportImage: 'Export image',
  tooLong: 'This run is too long for a link. Send it as a file, which opens when dropped on this page.',
  local: 'This page is served from localhost, so the link works only on this machine. To share with others, send the file.',
  network: (host: string) => `The link opens on any device in your network that can reach ${host}, while etcdscope runs here.`,
  networkAddress: 'Network address',
  published: {
    localhost: (host: string) => `This page is served from localhost, so the link points to the public site at ${host}.`,
    disk: (host: string) => `This page was opened from a file, so the link points to the public site at ${host}.`,
    private: (host: string) => `This page’s address may contain an access token, so the link points to the public site at ${host}.`,
  },
  privateUrl: 'This page’s address may contain an access token, so no link is made from it. Send the file instead.',
  inFrame: {
    note: 'This page is inside another site, which may block downloads. If no file is saved, use etcdscope in a tab of its own.',
    copyInstead: 'If no file was saved, the site around this page blocks downloads. Copy this text and send it instead.',
    text: 'Text of the file',
    copy: 'Copy text',
  },
  fileOnly:
    'This page was opened from a file, so it has no address for a link. Send the run as a file, which opens when dropped on etcdscope.',
  openLink: {
    placeholder: 'or paste a link',
    intro: 'A link from any copy of etcdscope opens here, without contacting the site that it names.',
    open: 'Open',
    unknown: 'This is not a link to a run, lesson, scene, assignment or submission. Check that you copied all of it.',
  },
  lesson: {
    title: (title: string) => `Share “${title}”`,
    intro: 'Students get the whole lesson as it is now, without its YAML. Nothing is uploaded. After an edit, share it again.',
    lastGood: 'The draft has errors, so students get its last version without errors.',
    jsonFile: 'Students who already have etcdscope need only the lesson’s own small file, which they drop on the page.',
    addToHomework: 'Add to homework',
    otherVersion: 'My lessons has your own version of this lesson, which differs and may be newer.',
    addStored: 'Add that version',
    replaceStored: 'Replace it and add this version',
    shareRun: 'Share only this run',
  },
  singleFile: {
    plain: { save: 'Download etcdscope.html', note: 'etcdscope in one file. It opens by double-click, and needs no network.' },
    homework: {
      save: 'Save with etcdscope (.html)',
      note: 'One file that opens on this assignment by double-click. Students need only a browser.',
    },
    lesson: {
      save: 'Save with etcdscope (.html)',
      note: 'One file that opens on this lesson by double-click. Students need only a browser.',
    },
    loading: 'Preparing the file…',
    failed: 'The file could not be made. If you are offline, connect and try again.',
  },
  /** @param clock the time up to which the replay is known to match, or '' if none */
  diverges: (clock: string) =>
    `${clock === '' ? 'This run differs' : `After ${clock} this run differs`} from the saved one, because etcdscope has changed since.`,
  refusedLink: 'This link cannot be opened',
  refused: (file: string) => `${file} cannot be opened`,
  unchanged: 'Your current run is not affected.',
};
