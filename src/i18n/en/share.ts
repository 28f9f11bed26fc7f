/** Messages of the dialogs that share a run and open a shared one. */
import { lazyGroup } from './lazyGroup.ts';

export const share = {
  opening: 'Playing the run up to its moment',
  openingAt: (at: string, goal: string) => `${at} of ${goal}`,
  giveUp: 'Cancel',
  sendLead: (clock: string) =>
    `Whoever opens the link has this cluster as it is at ${clock}, in a tab of their own. All of it is in the link: it is sent to no server.`,
  sendWhole: (clock: string) =>
    `Whoever opens the link sees this cluster from its start up to ${clock}, in a tab of their own. All of it is in the link: it is sent to no server.`,
  whole: 'Begin at the start, and show all that happened',
  oneFuture: 'Of this run’s futures, the one on the page goes along.',
  code: 'The link as a QR code',
  dense: 'The link is long, and the code fine: scan it from near by.',
  uncoded: 'The link is too long for a QR code.',
  link: 'Link',
  copy: 'Copy the link',
  copied: 'Copied',
  save: 'Save as a file',
  unsaved: 'No page could open this file, so it was not saved.',
  picture: 'Make a picture',
  tooLong: 'So much has happened that no link can hold it. Send the file: whoever drops it on this page has this moment.',
  local:
    'This page is only on this machine, and so the link works on this machine only. Others can open the file, in a page of their own.',
  network: (host: string) => `The link opens on any device in your network that can reach ${host}, while etcdscope runs here.`,
  networkAddress: 'Network address',
  published: (host: string) => `This page is only on this machine. The link leads to the published one at ${host}.`,
  /** @param clock the time up to which the replay is known to match, or '' if none */
  departs: (clock: string) =>
    `${clock === '' ? 'This run goes' : `After ${clock} this run goes`} differently than when it was saved: etcdscope has changed since.`,
  close: 'Close',
  refusedLink: 'This link cannot be opened',
  refused: (file: string) => `${file} cannot be opened`,
  unchanged: 'The page goes on as it would without it.',
};

export const shareMessages = lazyGroup('share', share);
