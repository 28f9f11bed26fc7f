/**
 * Writes a checkpoint for any moment of a run. Next to the simulation's history it tracks the state that a page needs to resume:
 * the folded view state, client notifications and member exceptions.
 */
import { type Chunks, chunkPush, chunkSlice, cloneChunks, createChunks } from '../../base/index.ts';
import {
  type ClientNotification,
  copyAt,
  createHistory,
  deserializeCluster,
  type History,
  type HistoryObserver,
  historyFrom,
  type InlineRun,
  isWorkloadCall,
  type MemberException,
  prependHistory,
  type ReleasedOutput,
  type Scenario,
  type SimTime,
} from '../../sim/index.ts';
import {
  cloneViewCheckpoint,
  createViewCheckpoint,
  createViewCheckpointContext,
  type FoldedHistory,
  updateViewCheckpoint,
  type ViewCheckpoint,
} from '../../view/index.ts';
import { type Checkpoint, type PagePart, readCheckpoint, writeCheckpoint } from '../shared/checkpoint.ts';

export interface CheckpointWriter extends FoldedHistory {
  /** Copies of the page state, one for each of the history's own checkpoints. */
  readonly copies: Map<SimTime, PageState>;
  /**
   * The whole run just before `time`.
   *
   * @param calls the calls whose console commands will be resumed
   */
  checkpointAt(time: SimTime, calls: readonly number[]): Checkpoint;
}

interface PageState {
  readonly view: ViewCheckpoint;
  readonly notifications: Chunks<ClientNotification>;
  readonly thrown: Chunks<MemberException>;
}

/**
 * @param from the checkpoint to start from; omitted: the start of the run
 * @param onRelease receives all output that the kernel releases
 * @param maxRows the row budget of a run from its start; a checkpoint contains its own
 */
export function createCheckpointWriter(
  scenario: Scenario,
  from?: Checkpoint,
  onRelease?: (released: ReleasedOutput) => void,
  maxRows?: number,
): CheckpointWriter {
  const parts = from && readCheckpoint(from);
  const pageState = pageStateOf(parts?.page() ?? { view: createViewCheckpoint(scenario.members), notifications: [], thrown: [] });
  const context = createViewCheckpointContext(pageState.view, scenario, (order) => history.run.kernel.journal[order]?.action);
  const copies = new Map<SimTime, PageState>();
  const observer: HistoryObserver = {
    onRelease(released) {
      applyReleased(pageState, released);
      onRelease?.(released);
    },
    onCheckpoint: (at) => void copies.set(at, clonePageState(pageState)),
  };
  const history = startHistory();

  function startHistory(): History {
    if (from === undefined || parts === undefined) return createHistory(scenario, observer, maxRows);
    const hosts = new Map(from.members.map((member) => [member, parts.host(member)]));
    const { watchCalls, endedWatches } = parts.history();
    const run = deserializeCluster({ kernel: parts.kernel(), hosts }, scenario, []);
    return historyFrom({ run, watchCalls, endedWatches: [...endedWatches] }, observer);
  }

  function applyReleased({ view, notifications, thrown }: PageState, released: ReleasedOutput): void {
    updateViewCheckpoint(view, released, context);
    for (const each of released.notifications) if (!isWorkloadCall(each.call)) chunkPush(notifications, each);
    for (const each of released.thrown) chunkPush(thrown, each);
  }

  function write(run: InlineRun, { view, notifications, thrown }: PageState, calls: readonly number[]): Checkpoint {
    const { watchCalls, endedWatches } = history;
    const resumed = new Set(calls);
    return writeCheckpoint(
      run,
      {
        view,
        notifications: chunkSlice(notifications, notifications.start, notifications.end).filter(({ call }) => resumed.has(call)),
        thrown: chunkSlice(thrown, thrown.start, thrown.end),
      },
      { watchCalls, endedWatches: endedWatches.filter(({ time }) => time < run.kernel.now) },
    );
  }

  function stateAt(time: SimTime): PageState & { readonly run: InlineRun } {
    if (time === history.run.kernel.now) return { run: history.run, ...pageState };
    const { run, checkpoint, since } = copyAt(history, time);
    const copy = copies.get(checkpoint);
    if (copy === undefined) throw new Error('the checkpoint has no copy of the page state');
    const stateAtTime = clonePageState(copy);
    applyReleased(stateAtTime, since);
    return { run, ...stateAtTime };
  }

  return {
    history,
    copies,
    stateAt,
    checkpointAt(time, calls) {
      const state = stateAt(time);
      return write(state.run, state, calls);
    },
  };
}

/**
 * Prepends the history before the checkpoint that `writer` started from.
 *
 * @param earlier a writer that has replayed up to that checkpoint
 */
export function prependEarlierHistory(writer: CheckpointWriter, earlier: CheckpointWriter): void {
  prependHistory(writer.history, earlier.history);
  for (const [at, pageState] of earlier.copies) writer.copies.set(at, pageState);
}

function pageStateOf({ view, notifications, thrown }: PagePart): PageState {
  const pageState = { view, notifications: createChunks<ClientNotification>(), thrown: createChunks<MemberException>() };
  for (const each of notifications) chunkPush(pageState.notifications, each);
  for (const each of thrown) chunkPush(pageState.thrown, each);
  return pageState;
}

function clonePageState({ view, notifications, thrown }: PageState): PageState {
  return { view: cloneViewCheckpoint(view), notifications: cloneChunks(notifications), thrown: cloneChunks(thrown) };
}
