/**
 * The page's stores and consoles without its components. Workers run in the test's thread, and time passes only when the test says
 * so.
 */

import { expect, onTestFinished, vi } from 'vitest';
import { ENGLISH } from '../../../../src/i18n/index.ts';
import { type AppServices, createAppServices } from '../../../../src/ui/core/appContext.tsx';
import type { ConsoleStore } from '../../../../src/ui/core/consoles/consoles.ts';
import { createSettings } from '../../../../src/ui/core/stores/settings.ts';
import { openRow } from '../../../../src/ui/learn/tutorial/openRow.ts';
import { rowWithId } from '../../../../src/ui/learn/tutorial/rows/table.ts';
import { consoleRegistryOf } from '../../../../src/ui/regions/console/appConsoles.ts';
import { startBus } from '../../../../src/workers/bus/bus.ts';
import { startHistorian } from '../../../../src/workers/historian/historian.ts';
import type { WorkerFailure, WorkerInit } from '../../../../src/workers/shared/protocol.ts';
import { createSceneRun } from '../../inlineRun.ts';
import { stubWebStorage } from '../../persistence/stubWebStorage.ts';

/** A member's worker reports that it cannot be loaded, so the member stays in the bus. */
class InlineWorker {
  onmessage: ((event: { data: WorkerFailure }) => void) | undefined;
  readonly #role: string;
  #ports: readonly MessagePort[] = [];

  constructor(_url: unknown, { name }: { readonly name: string }) {
    this.#role = name;
  }

  postMessage(init: WorkerInit, ports: readonly MessagePort[] = []): void {
    this.#ports = ports;
    if (this.#role === 'bus')
      startBus((name) => new InlineWorker('', { name }) as unknown as Worker)(init); // it has all that the bus uses
    else if (this.#role === 'historian') startHistorian(init);
    else this.onmessage?.({ data: { failure: 'no member workers', isMissing: true } });
  }

  terminate(): void {
    for (const port of this.#ports) port.close();
  }
}

export function createInlineApp(isPhone: boolean): AppServices {
  stubWebStorage('localStorage');
  stubWebStorage('sessionStorage');
  vi.stubGlobal('Worker', InlineWorker);
  vi.stubGlobal('requestAnimationFrame', () => 0);
  vi.stubGlobal('innerWidth', isPhone ? 390 : 1024);
  const app = createAppServices(document.documentElement, createSettings(undefined), createSceneRun('single'), () =>
    createSceneRun('single'),
  );
  onTestFinished(() => app.runs.getState().run.dispose());
  return app;
}

export function openRowWithId(app: AppServices, id: number): Promise<void> {
  return openRow(app, rowWithId(id) ?? expect.unreachable());
}

export function consolesOf(app: AppServices): ConsoleStore {
  return consoleRegistryOf(app, ENGLISH).storeFor(app.runs.getState().run);
}

/** Lets the shells work until they wait for the cluster. */
async function settle(app: AppServices): Promise<void> {
  const isBusy = () => {
    const { tabs, shell } = consolesOf(app).getState();
    return tabs.some(({ client }) => shell(client)?.isBusy());
  };
  do await new Promise((resolve) => setImmediate(resolve));
  while (isBusy() || app.runs.getState().run.state().phase === 'starting');
  await app.runs.getState().run.whenIdle();
}

/** Lets virtual time pass, in whatever run is on the page. */
export async function pass(app: AppServices, seconds: number): Promise<void> {
  // Each request of a script needs a step of its own.
  const steps = 6;
  for (let step = 0; step < steps; step++) {
    await settle(app);
    const { run } = app.runs.getState();
    await run.advanceTo(run.live() + Math.round((seconds * 1_000_000) / steps));
  }
  await settle(app);
}

/** What the sessions have printed, on stdout and stderr, one after the other. */
export function printed(app: AppServices, kinds: readonly string[] = ['stdout', 'stderr']): string {
  const lines = consolesOf(app)
    .getState()
    .tabs.flatMap(({ session }) => session.lines);
  return lines.flatMap((line) => (kinds.includes(line.kind) && 'text' in line ? [line.text] : [])).join('\n');
}
