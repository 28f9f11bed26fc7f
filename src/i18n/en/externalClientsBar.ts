/** Messages of the status bar shown while ports are open for external clients. */
import { lazyGroup } from './lazyGroup.ts';

export const externalClientsBar = {
  title: 'Programs outside',
  opening: 'Opening the members’ ports …',
  line: 'For the shell from which they start',
  copy: 'Copy',
  copied: 'Copied',
  nobody: 'Nobody is connected.',
  connected: 'Connected, in real time.',
  watched: 'Connected, in slow motion.',
  /** Shown when the user has chosen a fixed speed. */
  fixed: 'Connected.',
  watch: 'Watch requests travel',
  watchNote: 'In slow motion a request takes seconds. etcdctl gives up after 5, unless you add --command-timeout=60s.',
  keepUp: 'Back to real time',
  /** Shown while playback is paused. */
  waits: (count: number) => `Time stands: ${count === 1 ? 'a request waits' : `${count} requests wait`} for it.`,
  /** Shown while the playhead is in the past or a lesson is running. */
  waitsForLive: (count: number) => `${count === 1 ? 'A request waits' : `${count} requests wait`} until you are back at live.`,
  /** Every request is recorded so that the user can seek back to it, which limits how many a tab can take. */
  nearlyFull: 'This tab keeps every request, and is nearly full.',
  full: 'This tab is full: requests wait, and nothing is lost.',
  goOn: 'Go on in a fresh cluster',
  goOnNote: 'With the same keys, leases and users, at the same ports. You can go back to this one.',
  wentOn: 'A fresh cluster with the same keys',
  noLeader: 'Nobody leads this cluster: start members or heal links first',
  close: 'Close the ports',
  /** @param start the command that restarts the server at this page's address */
  lost: (start: string) => `The local server has stopped, and the ports are closed. Type ${start}, and load this page anew.`,
};

export const externalClientsBarMessages = lazyGroup('externalClientsBar', externalClientsBar);
