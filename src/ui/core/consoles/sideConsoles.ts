/**
 * A console session on each side of a partition. A write that cannot commit on the first side hands the input to the second, and
 * a write on the second stays in its input until that side has elected a leader.
 */
import { wantsInput } from '../../../console/index.ts';
import type { Frame, Island } from '../../../view/index.ts';
import type { Run } from '../../../workers/index.ts';
import { awaitsElection, endpointOn, isFirstSideRight, opposingSides, sideOf } from '../run/partitionSides.ts';
import { isBlocked, isIdle, singlePane } from './consolePanes.ts';
import type { ConsoleStore, Consoles, ConsoleTab } from './consoleState.ts';

/** Virtual µs between two checks for a leader. */
const POLL_INTERVAL = 20_000;

const WRITE = /^\s*(etcdctl\s+)?(put|del)\s/;

/** Whether the two sessions have a pane each, and are still on the two sides, in either order. */
export function hasSideConsoles(frame: Frame, consoles: Consoles): boolean {
  const clients = currentSides(frame, consoles);
  const [first, second] = clients.map((client) => consoles.panes.findIndex((pane) => pane.clients.includes(client)));
  return first !== second && areOnSides(frame, consoles, clients);
}

/** The clients of the first and the second side. A later partition may have exchanged them. */
function currentSides(frame: Frame, consoles: Consoles): readonly number[] {
  const exchanged = consoles.sides.toReversed();
  return areOnSides(frame, consoles, exchanged) ? exchanged : consoles.sides;
}

function areOnSides(frame: Frame, { tabs }: Consoles, clients: readonly number[]): boolean {
  const members = clients.map((client) => tabs.find((tab) => tab.client === client)?.member);
  return opposingSides(frame)?.every((side, at) => side.members.includes(members[at] ?? 0)) === true;
}

/**
 * The session whose command waits on a side, preferably the active one. An endless command, such as a watch, does not count,
 * because the side would never get a prompt.
 */
function waitingSession({ tabs, active }: Consoles, side: Island): ConsoleTab | undefined {
  const waiting = tabs.filter((tab) => !isIdle(tab) && !isBlocked(tab) && side.members.includes(tab.member));
  return waiting.find(({ client }) => client === active) ?? waiting[0];
}

/** Whether the first side gets the right pane. The order is that of the stage, unless a waiting command would change panes. */
export function isFirstPaneRight(frame: Frame, consoles: Consoles, showsBothSides: boolean): boolean {
  const right = showsBothSides ? consoles.panes[1] : undefined;
  const [first, second] = opposingSides(frame)?.map((side) => waitingSession(consoles, side)) ?? [];
  if (right !== undefined && first !== undefined) return right.clients.includes(first.client);
  if (right !== undefined && second !== undefined) return !right.clients.includes(second.client);
  return isFirstSideRight(frame);
}

/**
 * The existing session, other than `taken`, to show for a side: one whose command waits there, or else an idle one. A split console
 * keeps each visible session in its pane.
 */
export function reusableSession(consoles: Consoles, side: Island, isRight: boolean, taken?: number): ConsoleTab | undefined {
  const shown = consoles.panes.length > 1 ? consoles.panes.map((pane) => pane.shown) : [];
  const [own, other] = isRight ? shown.toReversed() : shown;
  const idle = consoles.tabs.filter((tab) => isIdle(tab) && tab.client !== taken && tab.client !== other);
  return (
    waitingSession(consoles, side) ??
    idle.find(({ client }) => client === own) ??
    idle.find(({ member }) => member === endpointOn(side)) ??
    idle[0]
  );
}

/**
 * Gives each of the two sessions a pane, and activates an idle one. If only one is visible, it prefers a waiting command. Each
 * other session joins the pane of its member's side.
 */
export function arrangeSides(
  frame: Frame,
  tabs: readonly ConsoleTab[],
  sides: readonly [number, number],
  { isFirstRight, showsBothSides }: { readonly isFirstRight: boolean; readonly showsBothSides: boolean },
): Pick<Consoles, 'sides' | 'panes' | 'active'> {
  const [first, second] = sides;
  const [left, right] = isFirstRight ? [second, first] : [first, second];
  const rightMember = tabs.find(({ client }) => client === right)?.member ?? 0;
  const rightMembers = sideOf(frame, rightMember)?.members ?? [];
  const isRight = ({ client, member }: ConsoleTab) => client === right || (client !== left && rightMembers.includes(member));
  const leftTabs = tabs.filter((tab) => !isRight(tab));
  const panes = [...singlePane(leftTabs, left), ...singlePane(tabs.filter(isRight), right)];
  const preferred = tabs.filter((tab) => (showsBothSides ? isIdle(tab) : !isIdle(tab)));
  const active = sides.find((client) => preferred.some((tab) => tab.client === client)) ?? first;
  return { sides, panes, active };
}

/**
 * The session that Ctrl-C is meant for. The page moves the input away from a command that waits on one side, so Ctrl-C at the other
 * side's empty prompt goes back to that command, if it is in view.
 */
export function sessionToInterrupt({ sides, tabs, panes }: Consoles, client: number, showsBothSides: boolean): number {
  const own = tabs.find((tab) => tab.client === client);
  const isEmpty = own !== undefined && isIdle(own) && own.session.input === '' && own.begun === '';
  if (!showsBothSides || !isEmpty || !sides.includes(client)) return client;
  const other = tabs.find((tab) => tab !== own && sides.includes(tab.client));
  const isWaiting = other !== undefined && !isIdle(other) && !isBlocked(other);
  return isWaiting && panes.some(({ shown }) => shown === other.client) ? other.client : client;
}

/**
 * Submits a line that the user has entered.
 * @param showsBothSides if not, the write's own session stays in view
 */
export function submitTyped(run: Run, store: ConsoleStore, client: number, text: string, showsBothSides = false): void {
  const { tabs, postponed, submit, activate } = store.getState();
  const sides = currentSides(run.drawnFrame(), store.getState());
  const tabOf = (wanted: number | undefined) => store.getState().tabs.find((tab) => tab.client === wanted);
  const tab = tabs.find((each) => each.client === client);
  const isFirstWrite = tab !== undefined && isIdle(tab) && run.state().atLive && WRITE.test(text);
  // A second Enter sends a postponed write at once.
  if (postponed?.client === client) store.setState({ postponed: undefined });
  else if (isFirstWrite && client === sides[1] && awaitsElection(run.drawnFrame(), tab.member)) {
    postpone(run, store, client, text);
    return;
  }
  submit(client, text);
  if (!showsBothSides || !isFirstWrite || client !== sides[0] || sideOf(run.drawnFrame(), tab.member)?.hasQuorum !== false) return;
  const [own, other] = sides.map(tabOf);
  const isWaiting = own?.session.running !== undefined && !wantsInput(own.session);
  if (isWaiting && other !== undefined && isIdle(other)) activate(other.client);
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
