/** Rebuilds console sessions from a run file or link. */
import { createSession } from '../../../console/index.ts';
import type { SavedConsoleTab, SavedRun } from '../../../workers/index.ts';
import type { ConsoleTab, Sessions } from '../../core/consoles/consoles.ts';
import { importLines } from './consoleLines.ts';

/** Undefined: the run has no consoles. */
export function importSessions({ tabs, front, isOpen = false }: SavedRun['consoles']): Sessions | undefined {
  const active = (tabs[front] ?? tabs[0])?.client;
  return active === undefined ? undefined : { tabs: tabs.map(tabOf), active, open: isOpen };
}

function tabOf({ client, member, history, lines, running }: SavedConsoleTab): ConsoleTab {
  const { asked, ...scrollback } = importLines(lines, member);
  const session = { ...createSession([]), ...scrollback };
  return {
    client,
    member,
    session: {
      ...session,
      history,
      running: running && { command: session.nextCommand, since: 0, waiting: undefined, ...running },
    },
    begun: '',
    asked,
    seen: session.nextLine,
  };
}
