/** Carries out `./etcd` at the prompt: replaces the run with a single member, with Undo, and shows its server log. */

import { createSession, type MemberUrls } from '../../../console/index.ts';
import { defaultScenario, openPlannedRun } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { tutorialOrFree } from '../../core/stores/activity.ts';
import type { Consoles, ConsoleTab } from '../../core/stores/consoles.ts';
import { PHONE } from '../../core/theme/mediaQueries.ts';
import { replaceRun } from '../../session/replaceRun.ts';

/** After the election and the first entries, virtual µs. */
const OPEN_AT = 1_500_000;

/** The session keeps its history. The rest of a paste moves with it, because it was meant for the new member. */
export function startMember(app: AppServices, urls: MemberUrls, consoles: Consoles, client: number): void {
  const { panels, runs } = app;
  const shell = consoles.shell(client);
  const { history = [], queue = [] } = shell?.state() ?? {};
  if (queue.length > 0) shell?.interrupt();
  const scenario = { ...defaultScenario(1), members: 1, firstMemberUrls: urls };
  const run = openPlannedRun({ scenario, openAt: OPEN_AT });
  const session = { ...createSession([]), history, queue };
  const tab: ConsoleTab = { client: 1, member: 1, session, begun: '', asked: [{ fromLine: 0, member: 1 }], seen: session.nextLine };
  replaceRun(app, {
    run,
    activity: tutorialOrFree(runs.getState().activity),
    sessions: { tabs: [tab], active: tab.client, open: consoles.open },
    toast: (messages) => messages.console.startedMember,
  });
  if (!app.media(PHONE).matches) panels.setState({ open: ['memberLog'], focusTarget: undefined });
  run.play();
}
