/** A run together with the page's frame of the same instant, for comparing the page's text with the real state. */

import type { ServerOptions } from '../../src/engine/server/index.ts';
import {
  type Action,
  actInline,
  advanceInline,
  createInlineRun,
  type InlineRun,
  MAX_MEMBERS,
  MESSAGE_CODE,
  MILLISECOND,
  packRows,
  ROW_KIND,
  SECOND,
} from '../../src/sim/index.ts';
import { createEventQueue } from '../../src/sim/kernel/eventQueue.ts';
import { createFrameBuilder, createRecording, type Frame, project, record } from '../../src/view/index.ts';
import { freshRunSetup } from '../../src/workers/shared/runSetup.ts';
import { createRunHistory, type RecordedCall, remember, type Truth, truthOf } from './groundTruth.ts';

export interface Moment {
  /** The page's view. */
  readonly frame: Frame;
  /** The real state. */
  readonly truth: Truth;
  /** Whether any event occurred since the previous moment. */
  readonly hasEvents: boolean;
}

/** Returns a function that advances to a virtual time and returns the moment just before it. */
export function observe(run: InlineRun, members: number): (until: number) => Moment {
  const recording = createRecording(members, run.kernel.scenario);
  const frameBuilder = createFrameBuilder(
    recording,
    Array.from({ length: MAX_MEMBERS }, (_, i) => `n${i + 1}`),
  );
  const runHistory = createRunHistory();
  return (until) => {
    const released = advanceInline(run, until);
    record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    const frame = project(frameBuilder, run.kernel.now - 1);
    for (const { action } of released.actions) {
      if (action.type === 'call')
        runHistory.calls.set(action.call, {
          words: commandOf(action.request),
          client: action.client,
          request: action.request,
          at: action.endpoints[0] ?? 0,
          endedAt: undefined,
          result: undefined,
          entry: undefined,
        });
    }
    for (const { call, term, index } of released.entries) {
      const asked = runHistory.calls.get(call);
      if (asked !== undefined) runHistory.calls.set(call, { ...asked, entry: { term, index } });
    }
    for (const item of released.notifications) {
      const call = runHistory.calls.get(item.call);
      if (item.type === 'failed' && call !== undefined) runHistory.calls.set(item.call, { ...call, result: 'error' });
      if (item.type !== 'end' || call === undefined) continue;
      runHistory.calls.set(item.call, { ...call, endedAt: item.time, result: resultOf(item.outcome) ?? call.result });
    }
    for (const { event } of [...run.kernel.clients.values()].flatMap(({ inbox }) => createEventQueue(inbox.heap).heap)) {
      const call = runHistory.calls.get(event.call);
      if (call !== undefined) runHistory.calls.set(event.call, { ...call, result: resultOf(event) ?? call.result });
    }
    for (const row of released.rows) {
      if (row.kind === ROW_KIND.boot) runHistory.ran.add(row.a);
      if (row.kind === ROW_KIND.send && (row.p === MESSAGE_CODE.vote || row.p === MESSAGE_CODE.preVote))
        runHistory.asked.set(row.a, row.time);
      if (row.kind !== ROW_KIND.role || row.r !== row.a || runHistory.won.has(row.term)) continue;
      runHistory.led.set(row.term, row.time);
      runHistory.won.set(row.term, row.a);
    }
    const truth = truthOf(run, runHistory);
    remember(truth);
    return { frame, truth, hasEvents: released.rows.length > 0 };
  };
}

/** The result in a response that is in flight, or in the outcome of a call. */
function resultOf({ type, response }: { readonly type: string; readonly response?: object }): RecordedCall['result'] {
  if (response === undefined) return type === 'refuse' || type === 'error' ? 'error' : undefined;
  return 'succeeded' in response && response.succeeded === false ? 'compareFailed' : 'ok';
}

/** A user action and its time. */
export type TimedActions = readonly [at: number, ...actions: Action[]];

/** Between events only timers change the page, so one sample in this many is enough there. */
const IDLE_STRIDES = 10;

/** The page's default five-member run with user actions, sampled at intervals. Times are virtual ms. */
export function observeActions(
  {
    seed,
    timedActions,
    until,
    stride = 3,
    options,
  }: {
    readonly seed: number;
    readonly timedActions: readonly TimedActions[];
    readonly until: number;
    readonly stride?: number;
    readonly options?: ServerOptions;
  },
  look: (moment: Moment) => void,
): void {
  const { scenario, journal, openAt } = freshRunSetup(5, seed);
  const run = createInlineRun({ ...scenario, ...(options && { options }) }, { journal });
  const advance = observe(run, 5);
  const waiting = [...timedActions];
  advance(openAt);
  let idle = 0;
  for (let at = openAt; at < until * MILLISECOND; at += stride * MILLISECOND) {
    while (waiting[0] !== undefined && waiting[0][0] * MILLISECOND <= at) {
      const [, ...actions] = waiting.shift() ?? [0];
      for (const action of actions) actInline(run, action);
    }
    const moment = advance(at + stride * MILLISECOND);
    idle = moment.hasEvents ? 0 : idle + 1;
    if (idle % IDLE_STRIDES === 0) look(moment);
  }
}

/** A put at one member, as the page sends it. */
export function putAt(member: number, call: number, key: string, value: string): Action {
  const request = {
    type: 'put',
    key,
    value,
    lease: '0000000000000000' as never,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  } as const;
  return askAt(member, call, request);
}

/** Any other request to one member. */
export function askAt(member: number, call: number, request: Extract<Action, { type: 'call' }>['request']): Action {
  return {
    type: 'call',
    client: 1,
    call,
    endpoints: [member],
    request,
    timeout: 5 * SECOND,
    requireLeader: false,
    text: commandOf(request),
  };
}

function commandOf(request: Extract<Action, { type: 'call' }>['request']): string {
  if (request.type === 'put') return `put ${request.key} ${request.value}`;
  if (request.type === 'txn' || request.type === 'compaction') return request.type;
  return request.type === 'range' ? `get ${request.key}` : 'a call';
}
