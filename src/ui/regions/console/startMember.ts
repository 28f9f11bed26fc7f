/** Carries out `./etcd` at the prompt: replaces the run with a single member, with Undo, and shows its server log. */

import { type Bytes, utf8Encode } from '../../../base/index.ts';
import { type MemberStart, serverLogFileOf, stepSession } from '../../../console/index.ts';
import { jsonLine } from '../../../view/index.ts';
import { defaultScenario, openPlannedRun, type Run, readRestoreOptions } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { carrySessions, openScripts } from '../../core/consoles/carriedSessions.ts';
import { withShown } from '../../core/consoles/consolePanes.ts';
import type { Consoles, ConsoleTab } from '../../core/consoles/consoles.ts';
import { formatTimestamp } from '../../core/format/formatTimestamp.ts';
import { tutorialOrFree } from '../../core/stores/activity.ts';
import { whenStarted } from '../../core/stores/runs.ts';
import { withdrawRestore } from '../../persistence/importExport/snapshotFile.ts';
import { replaceRun } from '../../session/replaceRun.ts';

/** After the election and the first entries, virtual µs. */
const OPEN_AT = 1_500_000;

/** The rest of a paste moves with its session, because it was meant for the new member. */
export function startMember(
  app: AppServices,
  { urls, restored, env, hint }: MemberStart,
  consoles: Consoles,
  client: number,
): void {
  const { overlay, arrangement, runs } = app;
  const { bump = '0', revision = 0 } = restored ?? {};
  const options = readRestoreOptions(bump, bump !== '0', revision);
  if (!options.ok) {
    app.toasts.getState().show({ text: () => options.error, undo: undefined, tone: 'refused' });
    return;
  }
  const shell = consoles.shell(client);
  const { queue = [], running } = shell?.state() ?? {};
  shell?.clearQueue();
  if (queue.length > 0) shell?.interrupt();
  const scenario = {
    ...defaultScenario(1),
    members: 1,
    firstMemberUrls: urls,
    ...(restored && { snapshot: restored.data, restoreOptions: options.value }),
  };
  const run = openPlannedRun({ scenario, openAt: OPEN_AT });
  const withoutQueue = (tab: ConsoleTab): ConsoleTab => ({ ...tab, session: { ...tab.session, queue: [] } });
  const sessions = carrySessions(runs.getState().run, run, {
    tabs: consoles.tabs.map((tab) => (tab.client === client ? withoutQueue(tab) : tab)),
    panes: withShown(consoles.panes, client),
    active: client,
    open: arrangement.getState().isConsoleOpen,
  });
  const logFile = serverLogFileOf(running?.line ?? '', env);
  if (logFile !== undefined) openScripts(run, client, undefined).saveLater(logFile, startupLog(run));
  const resume = (tab: ConsoleTab): ConsoleTab => {
    const session =
      hint === undefined ? tab.session : stepSession(tab.session, { type: 'hint', hint, isBackground: true, at: 0 }).state;
    return { ...tab, session: { ...session, queue } };
  };
  // A pasted restore has offered the store that now starts.
  withdrawRestore(overlay);
  replaceRun(app, {
    run,
    activity: tutorialOrFree(runs.getState().activity),
    sessions: { ...sessions, tabs: sessions.tabs.map((tab) => (tab.client === client ? resume(tab) : tab)) },
    toast: (messages) => messages.console.startedMember,
  });
  if (arrangement.getState().subject === undefined) showStartupLog(app, run);
  run.play();
}

/** The server log stays until the user's first request or fault, whose effect and output then need its room. */
function showStartupLog({ arrangement, runs }: AppServices, run: Run): void {
  arrangement.dispatch({ type: 'set', panels: ['memberLog'] });
  const unsubscribe = run.subscribe(() => {
    if (!run.state().hasUserAction) return;
    unsubscribe();
    const { panels, subject } = arrangement.getState();
    if (runs.getState().run !== run || subject !== undefined) return;
    arrangement.dispatch({ type: 'set', panels: panels.filter((panel) => panel !== 'memberLog') });
  });
}

/** The member's server log up to the run's opening, in etcd's JSON format. The file does not grow afterwards. */
async function startupLog(run: Run): Promise<Bytes> {
  await whenStarted(run);
  // A run that has failed says so itself.
  const log = await run.query('logLines', OPEN_AT, 1, { level: 'info', text: '' }).catch(() => undefined);
  const lines = log?.lines.map((line) => `${jsonLine(line, formatTimestamp(run.scenario.epoch, line.wallTime))}\n`) ?? [];
  return utf8Encode(lines.join(''));
}
