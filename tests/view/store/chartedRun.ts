/** A run of three members with the page's frames and the historian's replay, which gives the Store chart at any time. */
import { formatHex, type Id64, ZERO_ID } from '../../../src/base/index.ts';
import { defaultPut, rangeRequest } from '../../../src/console/program/defaultRequests.ts';
import type { ApiRequest, RangeRequest } from '../../../src/engine/server/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  type ClientNotification,
  checkReleased,
  createHistory,
  createInlineRun,
  createMonitor,
  freshScenario,
  MILLISECOND,
  packRows,
  replayHistory,
  SECOND,
} from '../../../src/sim/index.ts';
import {
  createFrameBuilder,
  createRecording,
  project,
  record,
  type StoreBar,
  type StoreChartData,
  type StoreWindow,
  storeChartAt,
  storeSubject,
  withoutOutcomes,
  withTraceFacts,
} from '../../../src/view/index.ts';

export const put = (key: string, value: string, lease: Id64 = ZERO_ID) => defaultPut(key, value, lease);
export const get = (key: string, options: Partial<RangeRequest> = {}) => ({ ...rangeRequest(key, ''), ...options });
export const compaction = (revision: number): ApiRequest => ({ type: 'compaction', revision, physical: false });
export const isolation = (type: 'cut' | 'heal', member: number): Action => ({
  type,
  cause: 'wall:1',
  links: [1, 2, 3].flatMap((other) => (other === member ? [] : [[member, other] as const, [other, member] as const])),
});

/** The txn with which `lock job` joins the queue. */
export function enqueue(lease: Id64): ApiRequest {
  const key = `job/${formatHex(lease)}`;
  const compare = [{ key, rangeEnd: '', target: 'create', result: 'equal', createRevision: 0 } as const];
  return { type: 'txn', compare, success: [put(key, '', lease), get('job/')], failure: [] };
}

/** `KEY@MOD_REVISION LABEL` for each bar with a label, sorted. */
export function labeledBars({ rows }: StoreChartData, labelOf: (bar: StoreBar) => string | undefined): string[] {
  return rows
    .flatMap(({ bytes, bars }) => bars.flatMap((bar) => (labelOf(bar) ? `${bytes}@${bar.from} ${labelOf(bar)}` : [])))
    .sort();
}

export interface ChartOptions extends Partial<StoreWindow> {
  readonly time?: number;
  readonly member?: number;
  readonly call?: number;
  readonly hidesOutcomes?: boolean;
}

/** n1 is the first leader. */
export function startChartedRun(seed = 1) {
  const scenario = { ...freshScenario(3, seed), electionTimeouts: { 1: [10], 2: [17], 3: [19] } };
  const run = createInlineRun(scenario);
  const builder = createFrameBuilder(createRecording(3, scenario));
  const history = createHistory(scenario, { onRelease: (released) => checkReleased(monitor, released), onCheckpoint() {} });
  const monitor = createMonitor(history.run);
  const notifications: ClientNotification[] = [];
  let lastCall = 0;

  function wait(ms: number): void {
    const released = advanceInline(run, run.kernel.now + ms * MILLISECOND);
    record(builder.recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    replayHistory(history, released.actions, run.kernel.now);
    notifications.push(...released.notifications);
  }
  function act(action: Action, ms = 200): void {
    actInline(run, action);
    wait(ms);
  }
  /** Returns the call's number. */
  function ask(request: ApiRequest, { member = 1, client = 1, ms = 200, blocks = request.type === 'watch' } = {}): number {
    const call = ++lastCall;
    const timeout = blocks ? undefined : 2 * SECOND;
    act({ type: 'call', client, call, endpoints: [member], request, timeout, requireLeader: blocks, text: '' }, ms);
    return call;
  }
  function chart({ time = run.kernel.now, member = 0, call, hidesOutcomes, ...window }: ChartOptions = {}): StoreChartData {
    const frame = project(builder, time - 1);
    const subject = storeSubject(frame, member, call);
    const data = withTraceFacts(frame, storeChartAt({ history, monitor }, time, subject, { rows: 99, columns: 999, ...window }));
    return hidesOutcomes ? withoutOutcomes(frame, data) : data;
  }
  wait(2_500);
  return { run, history, monitor, notifications, wait, act, ask, chart };
}
