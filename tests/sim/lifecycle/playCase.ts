/** Plays the steps of a case in `tests/recorded/lifecycle/cases.json` in the simulation. */
import { readFileSync } from 'node:fs';
import { formatHex, ZERO_ID } from '../../../src/base/index.ts';
import type { ApiRequest } from '../../../src/engine/server/index.ts';
import { controlContextOf } from '../../../src/runs/faults/controlContext.ts';
import { faultsOfLine, parseFaultLine } from '../../../src/runs/index.ts';
import {
  type Action,
  addressOf,
  checkReleased,
  createHistory,
  createMonitor,
  freshScenario,
  type History,
  linesAt,
  MILLISECOND,
  type Monitor,
  makeRow,
  memberNames,
  namesAt,
  ordinalsUpTo,
  type ReleasedOutput,
  ROW_KIND,
  replayHistory,
  SECOND,
  type StopReason,
  StopRow,
} from '../../../src/sim/index.ts';
import { summarizeLog } from '../../recorded/lifecycle/summarizeLog.mjs';

export const CASES: Readonly<Record<string, readonly string[]>> = JSON.parse(
  readFileSync(new URL('../../recorded/lifecycle/cases.json', import.meta.url), 'utf8'),
);

/** A member as `tests/recorded/lifecycle/record.mjs` observes it, with the reason for its exit in place of the status. */
export interface Observation {
  readonly exit?: StopReason;
  readonly members?: readonly string[];
  readonly keys?: readonly string[];
  readonly lines: readonly string[];
}

export interface PlayedCase {
  readonly history: History;
  readonly monitor: Monitor;
  readonly released: readonly ReleasedOutput[];
  /** All members at each `look`, and at the end. */
  readonly observations: readonly (readonly Observation[])[];
}

export function playCase(steps: readonly string[], seed = 1, size = 3): PlayedCase {
  const released: ReleasedOutput[] = [];
  const scenario = { ...freshScenario(size, seed), boot: 'etcd' as const };
  const history = createHistory(scenario, { onRelease, onCheckpoint() {} });
  const monitor = createMonitor(history.run);
  function onRelease(output: ReleasedOutput): void {
    released.push(output);
    checkReleased(monitor, output);
  }
  const { kernel, hosts } = history.run;
  const wait = (time: number) => replayHistory(history, [], kernel.now + time);
  const act = (action: Action) =>
    replayHistory(history, [{ at: kernel.now, order: kernel.journal.length, action }], kernel.now + MILLISECOND);
  const idOf = (member: number) => kernel.members[member - 1]?.id ?? ZERO_ID;

  function call(endpoints: readonly number[], request: ApiRequest): void {
    const number = kernel.journal.length + 1;
    const timeout = request.type === 'watch' ? undefined : 3 * SECOND;
    act({ type: 'call', client: 1, call: number, endpoints, request, timeout, requireLeader: false, text: '' });
    while (timeout !== undefined && kernel.clients.get(1)?.client.calls.has(number)) wait(50 * MILLISECOND);
  }
  const put = (key: string, member: number) =>
    call([member], { type: 'put', key, value: key, lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false });

  function observe(ordinal: number): Observation {
    const names = new Map([...memberNames(history)].map(([id, name]) => [formatHex(id), name]));
    const logged = linesAt(history, ordinal, kernel.now).filter(({ time }) => time >= startedAt);
    const lines = summarizeLog(
      logged.map((line) => ({ ...line, fields: Object.fromEntries(line.fields) })),
      names,
    );
    const member = hosts.get(ordinal)?.member;
    const stop = released.flatMap(({ rows }) => rows).findLast(({ kind, a }) => kind === ROW_KIND.stop && a === ordinal);
    if (member === undefined) return { exit: StopRow.reason(stop ?? makeRow(0, ROW_KIND.stop, { p: 0 })), lines };
    const { isPaused, isShuttingDown } = kernel.members[ordinal - 1] ?? {};
    if (isPaused || isShuttingDown || member.changes.publication !== undefined) return { lines };
    const members = member.membership.members.map(({ name }) => name).sort();
    return { members, keys: namesAt(history, ordinal, kernel.now, '', 100).keys, lines };
  }

  wait(4 * SECOND);
  for (const member of ordinalsUpTo(size).slice(1)) call([member], { type: 'moveLeader', targetId: idOf(1) });
  put('a', 1);
  wait(SECOND);
  const startedAt = kernel.now;
  const observations: Observation[][] = [];
  for (const step of [...steps, 'look']) {
    const [word, operand = '', at] = step.split(' ');
    const n = Number(operand);
    const running = [...hosts.keys()].sort().slice(0, 1);
    if (word === 'wait') wait(n * SECOND);
    else if (word === 'look') observations.push(ordinalsUpTo(size).map(observe));
    else if (word === 'put') put(operand, Number(at));
    else if (word === 'remove') call(running, { type: 'memberRemove', id: idOf(n) });
    else if (word === 'add') call(running, { type: 'memberAdd', peerUrls: addressOf(scenario, n).peerUrls, isLearner: false });
    else if (word === 'watch') call([n], { type: 'watch', ...WATCH });
    else {
      const line = parseFaultLine(step);
      const faults = line?.ok === true ? faultsOfLine(line.value, controlContextOf(history.run)) : line;
      if (faults?.ok !== true) throw new Error(`${step}: ${faults?.error.en}`);
      for (const fault of faults.value) act(fault);
    }
  }
  return { history, monitor, released, observations };
}

const WATCH = { key: 'a', rangeEnd: '', startRevision: 0, prevKv: false, progressNotify: false, noPut: false, noDelete: false };
