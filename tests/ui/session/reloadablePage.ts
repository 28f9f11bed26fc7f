/** A page with its branch manager, its consoles and autosave, which writes to memory. It can be reloaded at any moment. */
import { expect, vi } from 'vitest';
import type { AppServices } from '../../../src/ui/core/appContext.tsx';
import { whenStarted } from '../../../src/ui/core/stores/runs.ts';
import { autosave } from '../../../src/ui/persistence/autosave.ts';
import type { AutosaveDb, RunContext } from '../../../src/ui/persistence/autosaveDb.ts';
import { type OpenedRun, reopenRun } from '../../../src/ui/persistence/reopenRun.ts';
import { repeatAwaitingInputs } from '../../../src/ui/session/branches/awaitingInputs.ts';
import { createBranchManager } from '../../../src/ui/session/branches/branchManager.ts';
import { serializeBranch } from '../../../src/ui/session/branches/serializeBranch.ts';
import { replaceRun } from '../../../src/ui/session/replaceRun.ts';
import { type Checkpoint, openPlannedRun, type Run } from '../../../src/workers/index.ts';
import { consolesOf, createInlineApp } from '../learn/tutorial/inlineApp.ts';

/** A few virtual seconds of three members. */
const ROWS_PER_CHECKPOINT = 300;

export interface Page {
  readonly app: AppServices;
  readonly run: () => Run;
  readonly consoles: () => ReturnType<ReturnType<typeof consolesOf>['getState']>;
  /** Lets autosave poll until it has stored a checkpoint that was due. @returns how many it has stored in all */
  save(): Promise<number>;
  /** Acts at a time in the past, and waits until that has happened in a new branch. */
  branchAt(time: number, act: () => void): Promise<void>;
  reload(): Promise<Page>;
}

/** Three members, paused at 3 s. */
export async function openPage(seed = 1): Promise<Page> {
  const page = await start(() => ({
    run: openPlannedRun({ scenario: { members: 3, seed }, openAt: 3_000_000 }),
    sessions: undefined,
  }));
  page.run().pause();
  return page;
}

export async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) await new Promise(setImmediate);
}

async function start(open: () => OpenedRun): Promise<Page> {
  const app = createInlineApp(false);
  const manager = createBranchManager(app);
  app.branches.setState({ loadManager: async () => manager });
  const run = () => app.runs.getState().run;
  const consoles = () => consolesOf(app).getState();
  // As the console's component does, when it renders a run.
  app.runs.subscribe(() => void consoles());
  app.pageState.getState().setPrompt({
    focus() {},
    clearAll() {
      for (const { client } of consoles().tabs) consoles().shell(client)?.clear();
    },
    activateIdle: () => 1,
    submit: (line) => consoles().submit(consoles().activateIdle(), line),
    submitIn: (client, text) => consoles().submit(client, text),
  });
  replaceRun(app, { ...open(), disposesPrevious: true });
  const { poll, unload, checkpoints } = startAutosave(app);
  await whenStarted(run());
  await run().whenIdle();
  return {
    app,
    run,
    consoles,
    async save() {
      await poll();
      // The historian answers in order.
      await run().query('digests', run().live());
      await poll();
      return checkpoints.length;
    },
    async branchAt(time, act) {
      await run().verifyReplay();
      await until(() => run().state().missing === undefined);
      const toast = app.toasts.getState().current;
      const parent = run();
      parent.seek(time);
      act();
      await until(() => run() !== parent && app.toasts.getState().current !== toast);
    },
    async reload() {
      const { stored, awaiting } = unload();
      const tree = manager.snapshot(run());
      app.branches.getState().pending?.cancel();
      const page = await start(() => reopenRun(stored));
      if (tree !== undefined) (await page.app.branches.getState().loadManager())?.attach(page.run(), structuredClone(tree));
      await repeatAwaitingInputs(page.app, awaiting);
      return page;
    },
  };
}

function startAutosave(app: AppServices) {
  const checkpoints: { readonly run: Run; readonly checkpoint: Checkpoint }[] = [];
  let unloaded: readonly [Run, RunContext] | undefined;
  const db: Pick<AutosaveDb, 'write' | 'writeOnUnload' | 'setDigests'> = {
    write: async (run, _, checkpoint) => void (checkpoint && checkpoints.push({ run, checkpoint })),
    writeOnUnload(...written) {
      unloaded = written;
    },
    setDigests() {},
  };
  const setInterval = vi.spyOn(globalThis, 'setInterval').mockReturnValue(0 as never); // nothing reads the id
  const listen = vi.spyOn(window, 'addEventListener').mockReturnValue();
  // Autosave waits after a checkpoint, for a multiple of the time that it took.
  vi.spyOn(performance, 'now').mockReturnValue(1);
  autosave(app, db as AutosaveDb, true, ROWS_PER_CHECKPOINT); // it calls no other method
  const [[onInterval] = []] = setInterval.mock.calls;
  const [[, onPageHide] = []] = listen.mock.calls;
  setInterval.mockRestore();
  listen.mockRestore();
  return {
    checkpoints,
    async poll() {
      onInterval?.();
      await new Promise(setImmediate);
    },
    unload() {
      if (typeof onPageHide === 'function') onPageHide(new Event('pagehide'));
      const [run, { sessions, awaiting }] = unloaded ?? expect.unreachable('autosave has written nothing');
      // The last changes go through sessionStorage.
      const json = JSON.parse(JSON.stringify({ stored: serializeBranch(run, sessions), awaiting }));
      const checkpoint = checkpoints.findLast((each) => each.run === run)?.checkpoint;
      return { stored: { ...json.stored, checkpoint }, awaiting: json.awaiting };
    },
  };
}
