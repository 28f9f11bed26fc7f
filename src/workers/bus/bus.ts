/** The bus worker: runs the simulation kernel and drives one worker per member. It serves requests one at a time, in order. */
import { expose } from 'comlink';
import { unpack } from '../../base/index.ts';
import {
  act,
  advance,
  batchBuffers,
  createKernel,
  deserializeHost,
  deserializeKernel,
  initialStoreOf,
  isAtRowBudget,
  type JournalEntry,
  type Kernel,
  loadJournal,
  memberCount,
  packRows,
  type Scenario,
  type SchedulingMode,
  type SerializedHost,
  type SerializedKernel,
  type SimTime,
  type StopAt,
  takeReleased,
  traceDigest,
  withdrawCalls,
} from '../../sim/index.ts';
import { PREBUILT_BUS_STATE } from '../prebuilt/prebuiltBusState.ts';
import { readCheckpoint } from '../shared/checkpoint.ts';
import {
  type AdvanceRequest,
  type Batch,
  type BusControl,
  type BusStartState,
  FROM_PREBUILT,
  type WorkerInit,
  type WorkerRole,
} from '../shared/protocol.ts';
import { validateAction, validateAdvance } from '../shared/validateMessages.ts';
import { failureOf } from '../shared/workerFailure.ts';
import { createMemberPool } from './memberWorkerPool.ts';

/**
 * Delay from the run's opening to the start of the member workers, ms. Loading their code earlier would slow the page's startup.
 */
const MEMBER_WORKER_DELAY_MS = 1_000;

/**
 * @param startWorker starts another worker from the same entry
 * @returns the handler of the init message
 */
export function startBus(startWorker: (role: WorkerRole) => Worker): (greeting: WorkerInit) => void {
  const pool = createMemberPool((member) => startWorker(`member:${member}`));
  let kernel: Kernel | undefined;
  let pacing: SchedulingMode = 'horizons';
  /** When the member workers are due, in virtual time; Infinity once they have been scheduled, or if the members stay inline. */
  let workersDueAt: SimTime = 0;
  let markStarted = () => {};
  /** Tail of the task queue. A new task waits for it, and the first one waits for `start`. */
  let queue: Promise<unknown> = new Promise<void>((resolve) => {
    markStarted = resolve;
  });

  /** @param from the state to resume from */
  async function startKernel(
    scenario: Scenario,
    journal: readonly JournalEntry[],
    from: BusStartState | undefined,
    inlineMembers: boolean,
  ): Promise<Kernel> {
    if (from === undefined) {
      const fresh = createKernel(scenario);
      loadJournal(fresh, journal);
      return fresh;
    }
    if (from === FROM_PREBUILT) {
      const read = unpack(PREBUILT_BUS_STATE);
      for (let member = 1; member <= scenario.members; member++) pool.addInline(deserializeHost(read(member) as SerializedHost));
      return deserializeKernel(read(0) as SerializedKernel, scenario, journal);
    }
    if (inlineMembers) {
      const read = readCheckpoint(from);
      for (const member of from.members) pool.addInline(deserializeHost(read.host(member)));
      return deserializeKernel(read.kernel(), scenario, journal);
    }
    const members = from.members.map((member) => pool.resumeMember(member, from));
    const read = async () => readCheckpoint(from).kernel();
    const [stored] = await Promise.all([read(), ...members]);
    return deserializeKernel(stored, scenario, journal);
  }

  function enqueue<T>(task: (kernel: Kernel) => T | Promise<T>): Promise<T> {
    const result = queue.then(() => {
      if (kernel === undefined) throw new Error('the bus has not been started');
      return task(kernel);
    });
    queue = result.catch(() => undefined);
    return result;
  }

  async function advanceKernel(kernel: Kernel, until: SimTime, stop?: StopAt): Promise<void> {
    const steps = advance(kernel, until, pacing, stop);
    let step = steps.next();
    while (step.done !== true) step = steps.next(await Promise.all(step.value.map((work) => pool.execute(work))));
  }

  async function handleAdvance(kernel: Kernel, request: AdvanceRequest): Promise<Batch> {
    const problem = validateAdvance(request);
    if (problem !== undefined) throw new Error(problem);
    await advanceKernel(kernel, request.until, request.stop);
    const { rows: released, ...rest } = takeReleased(kernel);
    const membersInWorkers = pool.membersInWorkers();
    return {
      now: kernel.now,
      rows: packRows(released),
      hash: traceDigest(kernel.hash),
      ...(isAtRowBudget(kernel) && { isAtRowBudget: true }),
      ...(membersInWorkers.length > 0 && { membersInWorkers }),
      ...rest,
    };
  }

  const control: BusControl = {
    async start(scenario, journal, options, from) {
      pacing = options.pacing;
      const { inlineMembers = false } = options;
      workersDueAt = inlineMembers ? Number.POSITIVE_INFINITY : options.openAt;
      kernel = await startKernel(scenario, journal, from, inlineMembers);
      kernel.maxRows = options.maxRows;
      markStarted();
      return initialStoreOf(scenario);
    },
    act: (action) =>
      enqueue((kernel) => {
        const problem = validateAction(action);
        if (problem !== undefined) throw new Error(problem);
        return act(kernel, action);
      }),
    withdrawCalls: (upTo) => enqueue((kernel) => withdrawCalls(kernel, upTo)),
    digests: () => enqueue((kernel) => Promise.all(Array.from({ length: memberCount(kernel) }, (_, i) => pool.digest(i + 1)))),
  };

  return ({ rows, control: port }) => {
    if (rows === undefined) throw new Error('the init message of the bus has no port for rows');
    rows.onmessage = (event: MessageEvent<AdvanceRequest>) => {
      enqueue((kernel) => handleAdvance(kernel, event.data)).then(
        (batch) => {
          rows.postMessage(batch, batchBuffers(batch.rows));
          if (batch.now < workersDueAt) return;
          workersDueAt = Number.POSITIVE_INFINITY;
          setTimeout(() => pool.startWorkers(), MEMBER_WORKER_DELAY_MS);
        },
        (error: unknown) => rows.postMessage(failureOf(error)),
      );
    };
    expose(control, port);
  };
}
