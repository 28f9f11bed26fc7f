/** Keeps closed sessions, so that a branch or a link from before the closing has the console of every program in it. Pure. */
import { commandAt } from '../../../console/index.ts';
import { withoutPasswords } from './carriedSessions.ts';
import { withSession } from './consolePanes.ts';
import type { ClosedSession, ConsoleTab, Sessions } from './consoleState.ts';

/** Adds a session, unless it has never run a command. @param closedAt virtual µs */
export function withClosed(closed: readonly ClosedSession[], tab: ConsoleTab, closedAt: number): readonly ClosedSession[] {
  const { running, finished } = tab.session;
  return running === undefined && finished.length === 0 ? closed : [...closed, { ...withoutPasswords(tab), closedAt }];
}

/**
 * Opens the closed sessions that ran a command just before `end`, in the active session's pane. Times are virtual µs.
 * @param live the run's end, which includes a closing that waits for Play
 */
export function withReopened(sessions: Sessions, end: number, live: number): Sessions {
  if (end >= live) return sessions;
  const { closed = [], active } = sessions;
  const wasRunning = ({ closedAt, session }: ClosedSession) => closedAt >= end && commandAt(session, end) !== undefined;
  const reopened = closed.filter(wasRunning).map(({ closedAt: _, ...tab }) => tab);
  return {
    ...sessions,
    tabs: [...sessions.tabs, ...reopened].sort((a, b) => a.client - b.client),
    closed: closed.filter((tab) => !wasRunning(tab)),
    panes: sessions.panes && reopened.reduce((panes, { client }) => withSession(panes, client, active), sessions.panes),
  };
}
