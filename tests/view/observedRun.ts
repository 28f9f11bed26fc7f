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
import { type Asked, newLife, remember, type Truth, truthOf } from './groundTruth.ts';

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
  const life = newLife();
  return (until) => {
    const released = advanceInline(run, until);
    record(recording, { ...released, rows: packRows(released.rows) }, run.kernel.now);
    const frame = project(frameBuilder, run.kernel.now - 1);
    for (const { action } of released.actions) {
      if (action.type === 'call')
        life.calls.set(action.call, {
          words: wordsOf(action.request),
          client: action.client,
          request: action.request,
          at: action.endpoints[0] ?? 0,
          endedAt: undefined,
          result: undefined,
          entry: undefined,
        });
    }
    for (const { call, term, index } of released.entries) {
      const asked = life.calls.get(call);
      if (asked !== undefined) life.calls.set(call, { ...asked, entry: { term, index } });
    }
    for (const item of released.notifications) {
      const call = life.calls.get(item.call);
      if (item.type === 'failed' && call !== undefined) life.calls.set(item.call, { ...call, result: 'error' });
      if (item.type !== 'end' || call === undefined) continue;
      life.calls.set(item.call, { ...call, endedAt: item.time, result: resultOf(item.outcome) ?? call.result });
    }
    for (const { event } of [...run.kernel.clients.values()].flatMap(({ inbox }) => createEventQueue(inbox.heap).heap)) {
      const call = life.calls.get(event.call);
      if (call !== undefined) life.calls.set(event.call, { ...call, result: resultOf(event) ?? call.result });
    }
    for (const row of released.rows) {
      if (row.kind === ROW_KIND.boot) life.ran.add(row.a);
      if (row.kind === ROW_KIND.send && (row.p === MESSAGE_CODE.vote || row.p === MESSAGE_CODE.preVote))
        life.asked.set(row.a, row.time);
      if (row.kind !== ROW_KIND.role || row.r !== row.a || life.won.has(row.term)) continue;
      life.led.set(row.term, row.time);
      life.won.set(row.term, row.a);
    }
    const truth = truthOf(run, life);
    remember(truth);
    return { frame, truth, hasEvents: released.rows.length > 0 };
  };
}

/** The result in a response that is in flight, or in the outcome of a call. */
function resultOf({ type, response }: { readonly type: string; readonly response?: object }): Asked['result'] {
  if (response === undefined) return type === 'refuse' || type === 'error' ? 'error' : undefined;
  return 'succeeded' in response && response.succeeded === false ? 'compareFailed' : 'ok';
}

/** A user action and its time. */
export type Deed = readonly [at: number, ...actions: Action[]];

/** Between events only timers change the page, so one sample in this many is enough there. */
const IDLE_STRIDES = 10;

/** The page's default five-member run with user actions, sampled at intervals. Times are virtual ms. */
export function actAndLook(
  {
    seed,
    deeds,
    until,
    stride = 3,
    options,
  }: {
    readonly seed: number;
    readonly deeds: readonly Deed[];
    readonly until: number;
    readonly stride?: number;
    readonly options?: ServerOptions;
  },
  look: (moment: Moment) => void,
): void {
  const { scenario, journal, openAt } = freshRunSetup(5, seed);
  const run = createInlineRun({ ...scenario, ...(options && { options }) }, { journal });
  const advance = observe(run, 5);
  const waiting = [...deeds];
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
    text: wordsOf(request),
  };
}

function wordsOf(request: Extract<Action, { type: 'call' }>['request']): string {
  if (request.type === 'put') return `put ${request.key} ${request.value}`;
  if (request.type === 'txn' || request.type === 'compaction') return request.type;
  return request.type === 'range' ? `get ${request.key}` : 'a call';
}
