/** Pure functions that arrange console sessions in one pane, or in two panes side by side. */
import { endlessCommand, type SessionState, tokenize } from '../../../console/index.ts';

/** A group of session tabs. Every session belongs to exactly one pane, and no pane is empty. */
export interface Pane {
  /** Client numbers of its sessions, in tab order. */
  readonly clients: readonly number[];
  /** Client number of its selected tab. */
  readonly shown: number;
}

interface PaneSession {
  readonly client: number;
  readonly session: SessionState;
}

export function isIdle({ session }: PaneSession): boolean {
  return session.running === undefined;
}

/** Whether the session runs a command that does not exit by itself, such as `watch`, `lock` or `lease keep-alive`. */
export function isBlocked({ session: { running } }: Pick<PaneSession, 'session'>): boolean {
  if (running === undefined) return false;
  if (running.waiting?.for === 'stream') return true;
  // `waiting` is unset in a restored session, and `lock` and `lease keep-alive` also wait for calls and timers.
  return endlessCommand(wordsOf(running.line)) !== undefined;
}

/** The words of a command line, without the optional `etcdctl`. Empty if it is not a simple command. */
export function wordsOf(text: string): readonly string[] {
  const line = tokenize(text, () => '0');
  if (!line.ok) return [];
  const { words } = line.value;
  return words[0] === 'etcdctl' ? words.slice(1) : words;
}

/** Whether the session has any command, output or input. */
export function isUsed({ session }: PaneSession): boolean {
  return session.running !== undefined || session.history.length > 0 || session.lines.length > 0 || session.input !== '';
}

/** Selects a session's tab in its own pane. */
export function withShown(panes: readonly Pane[], client: number): readonly Pane[] {
  return panes.map((pane) => (pane.clients.includes(client) ? { ...pane, shown: client } : pane));
}

/** Removes a session. Its neighbour is selected in its place, and an empty pane closes. */
export function withoutSession(panes: readonly Pane[], client: number): readonly Pane[] {
  return panes.flatMap((pane) => {
    const clients = pane.clients.filter((other) => other !== client);
    const shown = pane.shown === client ? clients[Math.min(pane.clients.indexOf(client), clients.length - 1)] : pane.shown;
    return shown === undefined ? [] : [{ clients, shown }];
  });
}

/** Adds or moves a session to the pane that shows `sibling`, without selecting it. */
export function withSession(panes: readonly Pane[], client: number, sibling: number): readonly Pane[] {
  if (panes.some(({ clients, shown }) => shown === sibling && clients.includes(client))) return panes;
  return withoutSession(panes, client).map((pane) =>
    pane.shown === sibling ? { ...pane, clients: [...pane.clients, client] } : pane,
  );
}

/** Moves a session of the only pane to a new pane on the right. */
export function withSecondPane(panes: readonly Pane[], client: number): readonly Pane[] {
  return [...withoutSession(panes, client), { clients: [client], shown: client }];
}

export function singlePane(tabs: readonly PaneSession[], shown: number): readonly Pane[] {
  return [{ clients: tabs.map(({ client }) => client), shown }];
}

/**
 * Shows a session without hiding one of `kept`. A single pane is split, in the order of its tabs. Undefined: both panes show such
 * sessions.
 */
export function withRevealed(panes: readonly Pane[], kept: readonly number[], client: number): readonly Pane[] | undefined {
  if (panes.some(({ shown }) => shown === client)) return panes;
  const free = panes.filter(({ shown }) => !kept.includes(shown));
  const target = free.find(({ clients }) => clients.includes(client)) ?? free[0];
  if (target !== undefined) return withShown(withSession(panes, client, target.shown), client);
  const [only, second] = panes;
  if (only === undefined || second !== undefined) return undefined;
  const isBefore = only.clients.indexOf(client) < only.clients.indexOf(only.shown);
  return isBefore ? withSecondPane(withShown(panes, client), only.shown) : withSecondPane(panes, client);
}

/**
 * The stored panes, if they match the sessions. Files, links and older records have none: they open split if one session is blocked
 * and another has been used.
 */
export function initialPanes(tabs: readonly PaneSession[], active: number, stored?: readonly Pane[]): readonly Pane[] {
  const placed = stored?.flatMap(({ clients }) => clients) ?? [];
  if (stored !== undefined && placed.length === tabs.length && tabs.every(({ client }) => placed.includes(client)))
    return withShown(stored, active);
  const single = singlePane(tabs, active);
  const current = tabs.find(({ client }) => client === active);
  const others = tabs.filter((tab) => tab !== current);
  if (current === undefined) return single;
  const other = isBlocked(current) ? others.find(isUsed) : isUsed(current) ? others.find(isBlocked) : undefined;
  if (other === undefined) return single;
  const [left, right] = tabs.indexOf(current) < tabs.indexOf(other) ? [current, other] : [other, current];
  return withSecondPane(singlePane(tabs, left.client), right.client);
}
