/** The scenes of the stored drawings. Their runs have no jitter; n1 wins the first election, and n4 the second. */
import { ZERO_ID } from '../../../../../src/base/index.ts';
import type { Language } from '../../../../../src/i18n/index.ts';
import { type Action, freshScenario, MILLISECOND } from '../../../../../src/sim/index.ts';
import { type CallAction, MIDDLE_LINE } from '../../../../../src/sim/run/action.ts';
import type { PicturePart, Run } from '../../../../../src/workers/index.ts';
import { openInlineRun, put } from '../../../inlineRun.ts';

export interface Scene {
  readonly screen: 'laptop' | 'projector' | 'phone';
  /** The actions by their time in ms. */
  readonly script: Readonly<Record<number, Action>>;
  readonly atMs: number;
  readonly memberCount?: number;
  readonly language?: Language;
  readonly showsMoveButtons?: boolean;
  /** Of clients 1, 2 and so on. */
  readonly clientNames?: readonly string[];
  /** Makes the scene a stop that draws only these parts. */
  readonly draw?: readonly PicturePart[];
}

const links = (from: number[], to: number[]) => from.flatMap((a) => to.map((b) => [a, b] as const));
const between = (a: number[], b: number[]) => [...links(a, b), ...links(b, a)];
const wall = (id: number, a: number[], b: number[]): Action => ({
  type: 'cut',
  cause: `wall:${id}`,
  links: between(a, b),
  wall: MIDDLE_LINE,
});
// A put is a call. Each client makes one call, so their ids can be equal.
const write = (client: number, member: number, value: string) => ({ ...put(client, member, 'color', value), client }) as CallAction;

const GREEN = write(1, 1, 'green');
const PARTITION = wall(1, [1, 2], [3, 4, 5]);
const WATCH: Action = {
  ...write(2, 1, ''),
  request: {
    type: 'watch',
    key: 'color',
    rangeEnd: '',
    startRevision: 0,
    prevKv: false,
    noPut: false,
    noDelete: false,
    progressNotify: false,
  },
  timeout: undefined,
  text: 'watch color',
};
const GRANT: Action = { ...write(2, 1, ''), request: { type: 'leaseGrant', ttl: 60, id: ZERO_ID }, text: 'lease grant 60' };

export const SCENES: Readonly<Record<string, Scene>> = {
  idle: { screen: 'laptop', script: {}, atMs: 2_050 },
  put: { screen: 'projector', script: { 2050: GREEN }, atMs: 2_054 },
  election: { screen: 'laptop', script: { 2050: { type: 'crash', member: 1 } }, atMs: 3_268 },
  'held-messages': {
    screen: 'projector',
    script: { 2000: { type: 'hold', message: 'MsgApp', links: links([1], [3, 4, 5]) }, 2050: GREEN },
    atMs: 3_050,
  },
  'four-clients': {
    screen: 'projector',
    script: {
      2150: { type: 'cut', cause: 'isolate:1', links: between([1], [2, 3, 4, 5]) },
      2200: GREEN,
      2300: write(2, 1, 'amber'),
      2400: write(3, 1, 'red'),
      3500: write(4, 4, 'blue'),
    },
    atMs: 3_550,
  },
  'partition-on-phone': { screen: 'phone', script: { 2150: PARTITION }, atMs: 2_250, showsMoveButtons: true },
  'partition-during-watch': {
    screen: 'laptop',
    script: { 1500: WATCH, 1600: GREEN, 2150: PARTITION },
    atMs: 2_250,
    showsMoveButtons: true,
  },
  'watch-event': { screen: 'laptop', script: { 1500: WATCH, 2050: write(1, 3, 'green') }, atMs: 2_150 },
  ring: {
    screen: 'laptop',
    script: {
      2150: { type: 'cut', cause: 'hand', links: [...between([1], [3, 4]), ...between([2], [4, 5]), ...between([3], [5])] },
    },
    atMs: 2_250,
  },
  'three-groups': { screen: 'laptop', script: { 2150: PARTITION, 2160: wall(2, [1, 2, 3, 4], [5]) }, atMs: 4_550 },
  'one-way-and-slow': {
    screen: 'laptop',
    script: {
      2150: { type: 'cut', cause: 'hand', links: links([3], [1, 2, 4, 5]) },
      2160: { type: 'slow', links: between([1], [5]), latency: 200 * MILLISECOND },
    },
    atMs: 2_550,
  },
  'lesson-stop': {
    screen: 'laptop',
    script: { 2000: GREEN, 2350: write(2, 1, 'blue') },
    atMs: 2_356,
    memberCount: 3,
    clientNames: ['Alice', 'Bob'],
    draw: ['roles', 'links', 'clients', 'notes', 'appends', 'replies', 'elapsed'],
  },
  'seven-in-chinese': {
    screen: 'laptop',
    script: { 1500: GRANT, 1800: { type: 'pause', member: 6 }, 2050: GREEN },
    atMs: 2_068,
    memberCount: 7,
    language: 'zh',
  },
};

/** By member, in ticks of 100 ms. */
const ELECTION_TIMEOUTS = [10, 19, 19, 12, 19, 19, 19];

export function openScene({ script, atMs, memberCount = 5, clientNames = [], draw }: Scene): Run {
  const electionTimeouts = Object.fromEntries(ELECTION_TIMEOUTS.slice(0, memberCount).map((ticks, i) => [i + 1, [ticks]]));
  const journal = Object.entries(script).map(([ms, action], order) => ({ at: Number(ms) * MILLISECOND, order, action }));
  const at = atMs * MILLISECOND;
  const run = openInlineRun({ ...freshScenario(memberCount, 1), boot: 'etcd', jitter: 0, electionTimeouts }, journal, at);
  run.setAnnotations({
    title: '',
    marks: draw === undefined ? [] : [{ type: 'caption', at, text: 'Look', draw }],
    clients: clientNames.map((name, i) => ({ client: i + 1, name })),
  });
  return run;
}
