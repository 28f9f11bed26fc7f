/** The preview of pending faults, compared with the frame after the kernel has executed them. */
import { expect, test } from 'vitest';
import { below, createPrng, type Prng, pick } from '../../src/base/index.ts';
import { actInline, createInlineRun, type Fault, freshScenario, linksAmong, MILLISECOND, SECOND } from '../../src/sim/index.ts';
import { explain, type Frame, frameAfter, MESSAGE_TYPE_OF } from '../../src/view/index.ts';
import { seedsOf } from '../scale.ts';
import { observe, putAt } from './observedRun.ts';

function randomFault(prng: Prng, { members, flights, walls }: Frame, wall: number): Fault {
  const ordinals = members.map(({ ordinal }) => ordinal);
  const member = pick(prng, ordinals);
  const all = linksAmong(ordinals);
  const side = ordinals.filter(() => below(prng, 2) === 0);
  const across = all.filter(([from, to]) => side.includes(from) !== side.includes(to));
  const onFlights = flights.flatMap(({ id, kind, from, to }): Fault[] => {
    const target = { links: [[from, to] as const], message: MESSAGE_TYPE_OF[kind] || ('peer' as const) };
    return [
      { type: 'dropMessage', id, ...target },
      { type: 'drop', ...target },
    ];
  });
  return pick(prng, [
    { type: 'crash', member },
    { type: 'pause', member },
    { type: 'resume', member },
    { type: 'cut', cause: 'hand', links: [pick(prng, all)] },
    { type: 'cut', cause: `isolate:${member}`, links: all.filter((link) => link.includes(member)) },
    { type: 'cut', cause: `wall:${wall}`, links: across, wall: { x1: 0, y1: 0, x2: 1, y2: 1 } },
    { type: 'heal', cause: 'all', links: below(prng, 2) === 0 ? all : [pick(prng, all)] },
    ...walls.map(({ id, links }): Fault => ({ type: 'heal', cause: `wall:${id}`, links })),
    ...onFlights.slice(0, 4),
  ]);
}

/** @param before only its messages count, because a resumed member sends new ones at once */
function affectedIn({ members, cut, walls, faults, flights, islands }: Frame, before: Frame) {
  return {
    stopped: members.flatMap(({ ordinal, health, role, log }) => (health === 'up' ? [] : { ordinal, role, end: log.end })),
    paused: faults.paused.toSorted(),
    cut,
    walls: walls.map(({ id }) => id),
    sides: islands.map((island) => island.members),
    lost: flights.flatMap(({ id, lostAt }) => (lostAt === before.time ? id : [])),
  };
}

test('pending faults are drawn on the members, links and messages that they affect when they run', { tags: 'long' }, () => {
  let lostCount = 0;
  for (const seed of seedsOf(30)) {
    const prng = createPrng(seed, 'faults');
    const run = createInlineRun(freshScenario(3 + below(prng, 4), seed));
    const advance = observe(run);
    let now = 3 * SECOND;
    advance(now);
    for (let pause = 0; pause < 4; pause++) {
      actInline(run, putAt(1 + below(prng, 3), pause + 1, 'k', 'v'));
      now += below(prng, 40 * MILLISECOND) + 2;
      const before = { ...advance(now).frame, time: now };
      const faults: Fault[] = [];
      for (let i = 0; i <= below(prng, 4); i++) faults.push(randomFault(prng, frameAfter(before, faults), 10 * pause + i + 1));
      const shown = affectedIn(frameAfter(before, faults), before);
      for (const fault of faults) actInline(run, fault);
      expect(shown, `seed ${seed}: ${JSON.stringify(faults)}`).toEqual(affectedIn(advance(++now).frame, before));
      lostCount += shown.lost.length;
    }
  }
  expect(lostCount).toBeGreaterThan(50);
});

test('the headline names a leader that a pending crash stops', () => {
  const { frame } = observe(createInlineRun(freshScenario(3, 1)))(3 * SECOND);
  const after = frameAfter(frame, [{ type: 'crash', member: frame.lastLeader }]);
  expect(explain(after).leaderStatus).toMatchObject({ type: 'noLeader', stopped: `n${frame.lastLeader}` });
  expect(explain(frame).leaderStatus.type).toBe('leads');
});

test('the headline names dropped messages, unless a member crashes at the same instant', () => {
  const run = createInlineRun(freshScenario(5, 1));
  const advance = observe(run);
  const from = advance(3 * SECOND).frame.lastLeader;
  actInline(run, putAt(from, 1, 'k', 'v'));
  const { frame } = advance(3 * SECOND + 3 * MILLISECOND);
  const appends = frame.flights.filter(({ kind }) => kind === 'append').slice(1);
  const drops = appends.map(({ id, to }): Fault => ({ type: 'dropMessage', id, message: 'MsgApp', links: [[from, to]] }));
  const after = (faults: readonly Fault[]) => explain(frameAfter(frame, faults), { exampleCalls: 0 });
  const to = appends.map((flight) => `n${flight.to}`).sort();
  expect(to).toHaveLength(3);
  expect(after(drops).activity).toEqual({ type: 'dropped', message: 'MsgApp', from: `n${from}`, members: to, others: 0 });
  expect(after([...drops, { type: 'crash', member: from }]).why.type).toBe('firstTimer');
});

test('a partition in two that was recorded without a line gets a wall, and other cuts do not', () => {
  const { frame } = observe(createInlineRun(freshScenario(5, 1)))(SECOND);
  const across = linksAmong([1, 2, 3, 4, 5]).filter(([from, to]) => from % 2 !== to % 2);
  const wallsAfter = (links: typeof across) => frameAfter(frame, [{ type: 'cut', cause: 'wall:7', links }]).walls;
  expect(wallsAfter(across)).toMatchObject([{ id: 7, links: across }]);
  expect(wallsAfter(across.slice(1))).toEqual([]);
});
