/** Continues console sessions in another run. Files stay if a restore or `etcd` has started that run; stored sessions lose them. */
import {
  createSession,
  discardQueue,
  holdsPassword,
  queueWithoutPasswords,
  type Scripts,
  type SessionLine,
  type SessionState,
  type SharedFiles,
  type Shell,
  wantsSecret,
} from '../../../console/index.ts';
import { createScripts } from '../../../shell/index.ts';
import type { Run } from '../../../workers/index.ts';
import type { ConsoleTab, Sessions } from './consoleState.ts';

/** By client number. */
const scriptsByRun = new WeakMap<Run, Map<number, Scripts>>();
const carriedByRun = new WeakMap<Run, ReadonlyMap<number, Scripts | undefined>>();
const focusRequests = new WeakSet<Run>();

/** The shell for a new session: the one that was carried over, or else an empty one. */
export function openScripts(run: Run, client: number, sharedFiles: SharedFiles | undefined): Scripts {
  const scripts = carriedByRun.get(run)?.get(client) ?? createScripts({ sharedFiles });
  scriptsByRun.set(run, (scriptsByRun.get(run) ?? new Map()).set(client, scripts));
  return scripts;
}

/** The sessions for `next`. They keep their transcript, as text from before its start. Running commands stay with `previous`. */
export function carrySessions(previous: Run, next: Run, { tabs, panes, active, open }: Sessions): Sessions {
  carriedByRun.set(next, new Map(tabs.map(({ client }) => [client, scriptsByRun.get(previous)?.get(client)?.fork()])));
  if (open) focusRequests.add(next);
  const carry = (tab: ConsoleTab): ConsoleTab => {
    const member = tab.member <= next.scenario.members ? tab.member : 1;
    const { env, history, lines, nextLine, nextCommand } = discardQueue(tab.session, 0);
    const transcript = lines.map(withoutRun);
    const session = { ...createSession([], env), history, lines: transcript, nextLine, nextCommand };
    return {
      client: tab.client,
      member,
      session,
      begun: '',
      asked: [...tab.asked, { fromLine: nextLine, member }],
      seen: nextLine,
    };
  };
  return { tabs: tabs.map(carry), panes, active, open };
}

/** Autosave compares tabs by identity, so each tab has one copy. */
const copiesWithoutPasswords = new WeakMap<ConsoleTab, ConsoleTab>();

/** The session as it may be stored: without a half-typed password, and without those in its queue. */
export function withoutPasswords(tab: ConsoleTab): ConsoleTab {
  const { session } = tab;
  if (!wantsSecret(session) && !session.queue.some(holdsPassword)) return tab;
  const input = wantsSecret(session) ? '' : session.input;
  const queue = queueWithoutPasswords(session.queue);
  const copy = copiesWithoutPasswords.get(tab) ?? { ...tab, session: { ...session, input, queue } };
  copiesWithoutPasswords.set(tab, copy);
  return copy;
}

/** Whether a text that is entered in this shell may be stored, because it holds no password. */
export function isStorableLine(shell: Shell, text: string): boolean {
  return !wantsSecret(shell.state()) && shell.shownText(text) === text;
}

/** A line's time and revision would refer to the wrong run. */
function withoutRun(line: SessionLine): SessionLine {
  if (!('revision' in line)) return { ...line, at: 0 };
  const { revision: _, ...rest } = line;
  return { ...rest, at: 0 };
}

/** True once for a run that an open console was carried into. */
export function takeFocusRequest(run: Run): boolean {
  return focusRequests.delete(run);
}

/** A stored session gets a new shell, and says so if the old one held files or functions. */
export function withShellNotice(state: SessionState, { hasShellData }: ConsoleTab, shellResetText: () => string): SessionState {
  if (hasShellData !== true) return state;
  const { lines, nextLine, nextCommand } = state;
  const notice = {
    kind: 'said',
    text: shellResetText(),
    number: nextLine,
    command: nextCommand - 1,
    at: lines.at(-1)?.at ?? 0,
  } as const;
  return { ...state, lines: [...lines, notice], nextLine: nextLine + 1 };
}
