/** Connects the console registry to the app's stores. */

import type { Messages } from '../../../i18n/index.ts';
import { isCommandOf } from '../../core/actions/stepAction.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { allows } from '../../core/arrangement/disclose.ts';
import { type ConsoleRegistry, createConsoleRegistry } from '../../core/consoles/consoleRegistry.ts';
import { disclosureOf } from '../../core/disclosureContext.tsx';
import { isReadOnly } from '../../core/stores/activity.ts';
import { keepBranch } from '../../core/stores/userState.ts';
import { offerRestore } from '../../persistence/importExport/snapshotFile.ts';
import { announceOutput } from './announcements/announceOutput.ts';
import { restrictHint } from './challengeHints.ts';
import { revealedBy } from './output/transcript.ts';
import { hasRoomToSplit } from './roomToSplit.ts';
import { startMember } from './startMember.ts';

/** Creates the registry on first use. */
export function consoleRegistryOf(app: AppServices, messages: Messages): ConsoleRegistry {
  const { arrangement, overlay, pageState, runs, scheduler, sessions } = app;
  return app.consoles(() =>
    createConsoleRegistry(
      {
        followKey: (key) => pageState.getState().followKey(key),
        onFaultsInjected: app.actions.recordTypedFaults,
        wake: () => scheduler.wake(),
        canSplit: () => !arrangement.getState().isPhone,
        hasRoomToSplit: () => hasRoomToSplit(app.root),
        isOpen: () => arrangement.getState().isConsoleOpen,
        setOpen: (isOpen) => arrangement.dispatch({ type: 'setConsoleOpen', isOpen }),
        isReadOnly: (target) => target === app.runs.getState().run && isReadOnly(app.runs.getState().activity),
        restrictHint: (hint) => restrictHint(hint, pageState.getState().challengeActions),
        offerToLesson: (line) => isCommandOf(pageState.getState().stepAction, line) && pageState.getState().navigateLesson('next'),
        runInNewBranch: (act, line) => app.runInNewBranch(() => act(runs.getState().run), line && { type: 'line', ...line }),
        awaitingLines: (client) =>
          app.branches.getState().awaiting.flatMap((input) => (input.type === 'line' && input.client === client ? input.text : [])),
        runAwaiting: () => app.branches.getState().runAwaiting?.(),
        onSubmit: keepBranch,
        offerRestore: (file, flags) => void offerRestore(overlay, file, flags),
        startMember: (start, consoles, client) => startMember(app, start, consoles, client),
        onCreate: (store, run, currentMessages) =>
          announceOutput(store, {
            messages: currentMessages,
            isAudible: () => run === runs.getState().run && run.state().phase !== 'starting',
            isDisclosed: (line) => allows(disclosureOf(app), revealedBy(line, currentMessages().console.shellReset)),
          }),
        initialSessions: sessions,
      },
      messages,
    ),
  );
}
