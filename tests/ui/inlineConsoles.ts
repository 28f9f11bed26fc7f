/** Real consoles over an inline run. Client N is connected to member N. */
import { ENGLISH } from '../../src/i18n/index.ts';
import { createConsoles, type Sessions } from '../../src/ui/core/consoles/consoles.ts';
import { createProgramsInView } from '../../src/ui/core/consoles/programsInView.ts';
import { loadFaultCommand } from '../../src/ui/core/run/faultCommand.ts';
import type { Run } from '../../src/workers/index.ts';

export function consolesOf(run: Run, count: number, stored?: Sessions) {
  const ignore = () => '';
  const ignored = { followKey: ignore, wake: ignore, setOpen: ignore, runInNewBranch: ignore, save: ignore };
  const options = { ...ignored, helpText: ignore, shellResetText: ignore, isOpen: () => true, canSplit: () => true };
  const faults = loadFaultCommand(run, () => ({ messages: ENGLISH, language: 'en', hasClient: () => true }));
  const programsInView = createProgramsInView(() => true);
  const store = createConsoles(run, { ...options, programsInView, loadFaults: () => faults, firstClient: 1 }, stored);
  while (store.getState().tabs.length < count) store.getState().add();
  for (let client = 1; client <= count; client++) store.getState().setMember(client, client);
  return Object.assign(store, { faultsLoaded: faults });
}
