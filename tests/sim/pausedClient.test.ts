/** A console whose client the journal pauses, also when its command is resumed in a restored run. */
import { expect, test } from 'vitest';
import { createShell, memberAt, requeueRunningCommand, type SessionState } from '../../src/console/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createCallers,
  createInlineRun,
  freshScenario,
  type JournalEntry,
  MILLISECOND,
  SECOND,
} from '../../src/sim/index.ts';

function open(journal: readonly JournalEntry[], saved?: SessionState) {
  const run = createInlineRun({ ...freshScenario(3, 1), boot: 'lean' }, { journal });
  const act = (action: Action) => {
    actInline(run, action);
    return true;
  };
  const calls = saved?.running?.calls ?? [];
  const ordinalOf = (endpoint: string) => memberAt(endpoint, ['n1', 'n2', 'n3']);
  const callers = createCallers({ live: () => run.kernel.now, act, ordinalOf, firstCall: journal.length + 1, resumed: calls });
  const shell = createShell(callers.of(1), ['n1:2379'], { initialState: saved && requeueRunningCommand(saved) }, () => {});
  function passUntil(seconds: number): void {
    while (run.kernel.now < seconds * SECOND) {
      const { notifications, actions } = advanceInline(run, run.kernel.now + 50 * MILLISECOND);
      callers.dispatch(notifications, run.kernel.now, actions);
    }
  }
  const resume = () => callers.resume(1, calls, saved?.lines[0]?.at ?? 0, shell.resume);
  return { act, shell, passUntil, resume, journal: run.kernel.journal };
}

test('a paused lock holder sends nothing until it resumes, also in a restored run', () => {
  const first = open([]);
  first.passUntil(3);
  first.shell.submit('lock job --ttl 3');
  first.passUntil(6);
  first.act({ type: 'pauseClient', client: 1 });
  first.passUntil(12);
  expect(first.journal.at(-1)?.action.type).toBe('pauseClient');

  const restored = open([...first.journal], first.shell.state());
  restored.passUntil(12);
  expect(restored.resume()).toBe(true);
  restored.passUntil(14);
  expect(restored.journal).toHaveLength(first.journal.length);
  expect(restored.shell.state().running).toBeDefined();
  restored.act({ type: 'resumeClient', client: 1 });
  restored.passUntil(18);
  expect(restored.shell.state().running).toBeUndefined();
});

test('a command that is entered during the pause starts afterwards, and records its call', () => {
  const { act, shell, passUntil } = open([]);
  act({ type: 'pauseClient', client: 1 });
  passUntil(3);
  shell.submit('watch k');
  expect(shell.state().running?.calls).toEqual([]);
  act({ type: 'resumeClient', client: 1 });
  passUntil(4);
  expect(shell.state().running?.calls).toEqual([1]);
});
