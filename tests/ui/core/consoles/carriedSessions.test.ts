/** The sessions that a restore continues in another run. */
import { expect, test } from 'vitest';
import { createSession } from '../../../../src/console/index.ts';
import { freshScenario } from '../../../../src/sim/index.ts';
import { carrySessions } from '../../../../src/ui/core/consoles/carriedSessions.ts';
import { openInlineRun } from '../../inlineRun.ts';

test('a carried session names the queued commands that it leaves behind', () => {
  const open = () => openInlineRun(freshScenario(1, 1), [], 0);
  const idle = { client: 1, member: 1, session: createSession([]), begun: '', asked: [], seen: 1 };
  const busy = {
    ...idle,
    client: 2,
    session: { ...idle.session, queue: [{ is: 'command', text: 'put a 1', isUnread: false } as const] },
  };
  const { tabs } = carrySessions(open(), open(), { tabs: [idle, busy], panes: [], active: 1, open: false });
  expect(tabs.map(({ session }) => session.lines)).toMatchObject([[], [{ hint: { code: 'notRun', commands: ['put a 1'] } }]]);
});
