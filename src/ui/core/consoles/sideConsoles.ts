/**
 * A console session on each side of a partition. A write that cannot commit on the first side hands the input to the second, and
 * a write on the second stays in its input until that side has elected a leader.
 */
import { wantsInput } from '../../../console/index.ts';
import type { Frame } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { awaitsElection, isFirstSideRight, opposingSides, sideOf } from '../run/partitionSides.ts';
import type { ConsoleStore, Consoles } from './consoleState.ts';

/** Virtual µs between two checks for a leader. */
const POLL_INTERVAL = 20_000;

const WRITE = /^\s*(etcdctl\s+)?(put|del)\s/;

/** Whether the two sessions are open, still on the two sides, and in the same order as those on the stage. */
export function hasSideConsoles(frame: Frame, { sides, tabs, panes }: Consoles): boolean {
  const members = sides.map((client) => tabs.find((tab) => tab.client === client)?.member ?? 0);
  const isInOrder = panes.at(isFirstSideRight(frame) ? -1 : 0)?.clients.includes(sides[0] ?? 0) === true;
  return isInOrder && opposingSides(frame)?.every((side, at) => side.members.includes(members[at] ?? 0)) === true;
}

/** Submits a line that the user has entered. @param showsBothSides if not, the write's own session stays in view */
export function submitTyped(run: Run, store: ConsoleStore, client: number, text: string, showsBothSides = false): void {
  const { sides, tabs, postponed, submit, activate } = store.getState();
  const tabOf = (wanted: number | undefined) => store.getState().tabs.find((tab) => tab.client === wanted);
  const tab = tabs.find((each) => each.client === client);
  const isFirstWrite = tab !== undefined && tab.session.running === undefined && run.state().atLive && WRITE.test(text);
  // A second Enter sends a postponed write at once.
  if (postponed?.client === client) store.setState({ postponed: undefined });
  else if (isFirstWrite && client === sides[1] && awaitsElection(run.drawnFrame(), tab.member)) {
    postpone(run, store, client, text);
    return;
  }
  submit(client, text);
  if (!showsBothSides || !isFirstWrite || client !== sides[0] || sideOf(run.drawnFrame(), tab.member)?.hasQuorum !== false) return;
  const [own, other] = sides.map(tabOf);
  const isBlocked = own?.session.running !== undefined && !wantsInput(own.session);
  if (isBlocked && other !== undefined && other.session.running === undefined) activate(other.client);
}

/** Editing the line, or closing its session, cancels the write. */
function postpone(run: Run, store: ConsoleStore, client: number, text: string): void {
  const postponed = { client };
  const tabIn = ({ tabs }: Consoles) => tabs.find((tab) => tab.client === client);
  store.getState().shell(client)?.edit(text);
  store.setState({ postponed });
  const stop = store.subscribe((state) => {
    if (state.postponed !== postponed) stop();
    else if (tabIn(state)?.session.input !== text) store.setState({ postponed: undefined });
  });
  const check = (): void => {
    const state = store.getState();
    if (state.postponed !== postponed) return;
    if (awaitsElection(run.drawnFrame(), tabIn(state)?.member ?? 0)) run.target(client, 'user').sleep(POLL_INTERVAL, check);
    // One more timer lets the automatic speed first show a headline that has just appeared.
    else
      run.target(client, 'user').sleep(1, () => store.getState().postponed === postponed && submitTyped(run, store, client, text));
  };
  check();
}
