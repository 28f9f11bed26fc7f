/** Main-thread RPC client of the bus worker. Advances are queued and sent one at a time; user actions are sent immediately. */
import { type Remote, releaseProxy, wrap } from 'comlink';
import { type Action, type InitialStore, MAX_RUN_ROWS, type SimTime, type StopAt } from '../../sim/index.ts';
import type { AdvanceRequest, Batch, BusControl, BusStartState, WorkerFailure, WorkerInit } from '../shared/protocol.ts';
import type { RunSetup } from '../shared/runSetup.ts';
import { failureOf, failureOfEvent } from '../shared/workerFailure.ts';

export interface BusClient {
  /** See {@link BusControl.start}. */
  readonly start: (setup: RunSetup, from?: BusStartState) => Promise<InitialStore>;
  /** Resolves when the bus has advanced and the listener has processed the batch. */
  advance(until: SimTime, stop?: StopAt): Promise<void>;
  act(action: Action): void;
  /** Withdraws the example calls that have not started. The first action does that too. */
  withdrawExamples(): void;
  /** Resolves when every action sent so far has been recorded in the journal. */
  whenActionsRecorded(): Promise<unknown>;
  /** Whether an advance or an action is outstanding. */
  isBusy(): boolean;
  readonly digests: () => Promise<readonly string[]>;
  /** Resolves all pending advances after the run has failed, so that no caller waits forever. */
  abandonAdvances(): void;
  dispose(): void;
}

export interface BusListener {
  onBatch(batch: Batch): void;
  onFailure(failure: WorkerFailure): void;
  /** Called after each response; the client may now be idle. */
  onResponse(): void;
}

let inlineMembers = false;

/** Makes all later runs keep their members in the bus worker. The results are the same. */
export function keepMembersInline(): void {
  inlineMembers = true;
}

/**
 * @param worker the bus worker, just started
 * @param examples calls up to this number write the page's example data
 */
export function createBusClient(worker: Worker, examples: number, { onBatch, onFailure, onResponse }: BusListener): BusClient {
  const control = new MessageChannel();
  const rows = new MessageChannel();
  const bus: Remote<BusControl> = wrap<BusControl>(control.port1);
  let withdrawn: Promise<void> | undefined;
  const withdrawExamples = () => (withdrawn ??= bus.withdrawCalls(examples));
  const advances: { readonly request: AdvanceRequest; resolve(): void }[] = [];
  let lastAction: Promise<unknown> = Promise.resolve();
  let actionsInFlight = 0;
  /** The response to `start`. It arrives on the control channel, and no batch is processed before it. */
  let started: Promise<unknown> = Promise.resolve();
  worker.onerror = (event) => onFailure(failureOfEvent('bus', event));
  // Everything but failures arrives on the channels.
  worker.onmessage = (event: MessageEvent<WorkerFailure>) => onFailure(event.data);
  worker.postMessage({ control: control.port2, rows: rows.port2 } satisfies WorkerInit, [control.port2, rows.port2]);
  rows.port1.onmessage = (event: MessageEvent<Batch | WorkerFailure>) => {
    const response = () => handleResponse(event.data);
    started.then(response, response);
  };

  function handleResponse(response: Batch | WorkerFailure): void {
    try {
      if ('failure' in response) onFailure(response);
      else onBatch(response);
    } catch (error) {
      // Failing to build a frame is a bug: report it, and still resolve the advance so that no caller waits forever.
      onFailure(failureOf(error));
    }
    advances.shift()?.resolve();
    sendNext();
    onResponse();
  }

  function sendNext(): void {
    const next = advances[0];
    if (next !== undefined) rows.port1.postMessage(next.request);
  }

  return {
    start({ scenario, journal, pacing, openAt, maxRows = MAX_RUN_ROWS }, from) {
      const store = bus.start(scenario, journal, { pacing, openAt, maxRows, inlineMembers }, from);
      started = store;
      return store;
    },
    advance(until, stop) {
      return new Promise((resolve) => {
        advances.push({ request: { until, stop }, resolve });
        if (advances.length === 1) sendNext();
      });
    },
    act(action) {
      actionsInFlight++;
      lastAction = Promise.all([withdrawExamples(), bus.act(action)]).then(
        () => {
          actionsInFlight--;
          onResponse();
        },
        (error: unknown) => onFailure(failureOf(error)),
      );
    },
    withdrawExamples: () => void withdrawExamples().catch((error: unknown) => onFailure(failureOf(error))),
    whenActionsRecorded: () => lastAction,
    isBusy: () => advances.length > 0 || actionsInFlight > 0,
    digests: () => bus.digests(),
    abandonAdvances() {
      for (const { resolve } of advances.splice(0)) resolve();
    },
    dispose() {
      bus[releaseProxy]();
      worker.terminate(); // and with it the members' workers, which it started
    },
  };
}
