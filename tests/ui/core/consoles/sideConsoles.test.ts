/**
 * The partition scene at the automatic speed, on the real engine, with injected real time.
 *
 * @module-tag long
 */
import { expect, test } from 'vitest';
import { presetNetwork, sitesOf } from '../../../../src/runs/settings/networkPresets.ts';
import { freshScenario, MILLISECOND, SECOND } from '../../../../src/sim/index.ts';
import { createConsoles } from '../../../../src/ui/core/consoles/consoles.ts';
import { createProgramsInView } from '../../../../src/ui/core/consoles/programsInView.ts';
import { hasSideConsoles } from '../../../../src/ui/core/consoles/sideConsoles.ts';
import { bothWays } from '../../../../src/ui/core/run/linkLists.ts';
import { leaderSideOf, minorityOf, sideOf } from '../../../../src/ui/core/run/partitionSides.ts';
import { type Frame, highestTermLeader, logEnd, logTerm } from '../../../../src/view/index.ts';
import { openInlineRun } from '../../inlineRun.ts';

const FRAME_MS = 100;

function partitioned(members: number, seed: number, at = 4 * SECOND) {
  const run = openInlineRun(freshScenario(members, seed), [], at);
  const leader = highestTermLeader(run.frame())?.ordinal ?? 0;
  const minority = minorityOf(run.frame());
  const others = run.frame().members.filter(({ ordinal }) => !minority.includes(ordinal));
  run.play();
  const links = bothWays(minority.flatMap((a) => others.map((b) => [a, b.ordinal] as const)));
  run.act({ type: 'cut', cause: 'hand', links });
  let now = 0;
  /** Plays for this many real seconds. */
  const play = (seconds: number) => {
    for (const end = now + seconds * 1000; now < end; now += FRAME_MS) run.animate(now);
  };
  const ignore = () => '';
  const options = {
    followKey: ignore,
    wake: ignore,
    isOpen: () => true,
    setOpen: ignore,
    runInNewBranch: ignore,
    save: ignore,
    helpText: ignore,
    shellResetText: ignore,
  };
  const store = createConsoles(run, {
    ...options,
    canSplit: () => true,
    programsInView: createProgramsInView(() => true),
    firstClient: 1,
  });
  const active = () => store.getState().tabs.find(({ client }) => client === store.getState().active);
  const enter = (line: string) => store.getState().shell(store.getState().active)?.enter(line);
  return { run, leader, links, play, store, active, enter };
}

test.each([
  [6, false],
  [8, true],
])('a cut-off leader lasts %i real seconds, whenever it is cut off (in a task: %s)', (seconds, hasTask) => {
  for (let offset = 0; offset < 1000; offset += 90) {
    const { run, leader, play } = partitioned(3, 1, 4 * SECOND + offset * MILLISECOND);
    run.setHasTask(hasTask);
    play(seconds);
    expect(run.frame().members[leader - 1]?.role).toBe('leader');
    play(25);
    expect(run.frame().members[leader - 1]?.role).not.toBe('leader');
  }
});

test('the clock waits for 10 seconds after each keystroke, until Enter, and not at a fixed speed', () => {
  const { run, play } = partitioned(3, 1);
  const moves = (seconds: number) => {
    const before = run.live();
    play(seconds);
    return [run.live() > before, run.state().isWaitingForTyping];
  };
  play(1);
  for (let key = 0; key < 2; key++) {
    run.setTyping(true);
    expect(moves(9.8)).toEqual([false, true]);
  }
  expect(moves(0.4)).toEqual([true, false]);
  run.setTyping(true);
  run.setTyping(false);
  expect(moves(0.2)).toEqual([true, false]);
  run.setSpeed(1);
  run.setTyping(true);
  expect(moves(0.2)).toEqual([true, false]);
});

test.each([3, 4, 5, 7])('with %i members, the second write commits while the first still waits', async (members) => {
  const { run, leader, play, store, active, enter } = partitioned(members, members);
  store.getState().openSides();
  expect(active()?.member).toBe(leader);
  await enter('put color blue');
  expect(active()?.member).not.toBe(leader);
  await enter('put color yellow');
  expect(active()?.session).toMatchObject({ input: 'put color yellow', running: undefined });
  const output = () => active()?.session.lines.flatMap((line) => (line.kind === 'stdout' ? [line.text] : []));
  for (let second = 0; second < 40 && output()?.length === 0; second++) play(1);
  expect([output(), active()?.session.input]).toEqual([['OK'], '']);
  expect(run.frame().calls.find(({ member }) => member === leader)?.state).toBe('open');
});

test('editing a postponed write cancels it, and a second Enter sends it', async () => {
  const { run, play, store, active, enter } = partitioned(3, 1);
  store.getState().openSides();
  store.getState().activateOtherPane();
  await enter('put a 1');
  await enter('put a 1');
  expect(active()?.session.running?.line).toBe('put a 1');
  const shell = store.getState().shell(store.getState().active);
  shell?.interrupt();
  await enter('put a 2');
  shell?.edit('put a 23');
  play(30);
  expect(run.journal().filter(({ action }) => action.type === 'call')).toHaveLength(1);
  expect(active()?.session.input).toBe('put a 23');
});

test.each([1, 2, 3])('with a write on each side, waits are short and the overwrite is slow (seed %i)', async (seed) => {
  const { run, leader, links, play, store, enter } = partitioned(5, seed);
  const secondsUntil = (isDone: (frame: Frame) => boolean) => {
    let frames = 0;
    for (; !isDone(run.frame()) && frames < 600; frames++) play(FRAME_MS / 1000);
    return (frames * FRAME_MS) / 1000;
  };
  store.getState().openSides();
  await enter('put color blue');
  await enter('put color yellow');
  play(6);
  expect(run.frame().members[leader - 1]?.role).toBe('leader');
  const election = secondsUntil(({ flights }) => flights.some(({ kind }) => kind === 'vote'));
  const ok = secondsUntil(({ calls }) => calls.some(({ value, state }) => value === 'yellow' && state === 'ok'));
  const timeout = secondsUntil(({ calls }) => calls.some(({ state }) => state === 'timeout'));
  run.act({ type: 'heal', cause: 'all', links });
  const overwrite = secondsUntil(({ members }) =>
    members.every(({ log }) => logTerm(log, logEnd(log)) === highestTermLeader({ members })?.term),
  );
  // Each new large line adds 1.5 s. The postponed write's timer also limits each of these long frames to 20 virtual ms.
  expect(election).toBeLessThan(7);
  expect(ok).toBeLessThan(11);
  expect(timeout).toBeLessThan(9);
  expect(overwrite).toBeGreaterThan(1.2);
  expect(overwrite).toBeLessThan(10);
});

test.each([false, true])('splitting the console puts the panes on different sides (both sessions on one side: %s)', (isChosen) => {
  for (const member of [1, 2, 3, 4, 5]) {
    const { run, play, store, active } = partitioned(5, 1);
    play(40);
    const side = sideOf(run.frame(), member)?.members ?? [];
    expect(side).toContain(member);
    store.getState().setMember(1, member);
    if (isChosen) {
      store.getState().add();
      store.getState().setMember(2, side.find((other) => other !== member) ?? member);
      store.getState().activate(1);
    }
    store.getState().activateOtherPane();
    expect(store.getState().panes).toHaveLength(2);
    expect(side).not.toContain(active()?.member);
  }
});

test.each([
  ['two-sites', 2, [1, 2, 3]],
  ['two-sites', 5, [4, 5]],
  ['three-zones', 4, [3, 4]],
  ['uniform', 2, [2, 3]],
] as const)('with the network %s and the leader n%i, Partition cuts off %j', (network, leader, side) => {
  const electionTimeouts = Object.fromEntries([1, 2, 3, 4, 5].map((member) => [member, [member === leader ? 10 : 19]]));
  const run = openInlineRun({ ...freshScenario(5, 1), ...presetNetwork(network, 5), electionTimeouts }, [], 2 * SECOND);
  expect(leaderSideOf(run.frame(), sitesOf(run.scenario))).toEqual(side);
  run.dispose();
});

test('Both sides follows a partition that waits for Play', () => {
  const { run, links, store } = partitioned(5, 1);
  run.act({ type: 'heal', cause: 'all', links });
  run.pause();
  run.act({ type: 'cut', cause: 'hand', links: bothWays([1, 2, 3, 4].map((member) => [member, 5])) });
  store.getState().openSides();
  const { sides, tabs } = store.getState();
  expect(tabs.find(({ client }) => client === sides?.[0])?.member).toBe(5);
});

test.each([
  ['the old leader', 0],
  ['its follower', 1],
])('Both sides keeps a put that waits on %s in view, and activates the other side', (_, position) => {
  const { run, store, enter } = partitioned(5, 1);
  const waiting = store.getState().active;
  const member = minorityOf(run.frame())[position] ?? 0;
  store.getState().setMember(waiting, member);
  void enter('put name a');
  store.getState().openSides();
  const { sides, tabs, panes, active } = store.getState();
  expect(panes.map(({ shown }) => shown)).toContain(waiting);
  expect(tabs).toHaveLength(2);
  expect(tabs[0]?.member).toBe(member);
  expect(sides).toEqual([waiting, active]);
});

test.each([
  ['put name a', true],
  ['watch name', false],
])('Both sides and a console that runs "%s" in the majority (kept: %s)', (line, isKept) => {
  const { run, store, enter } = partitioned(5, 1);
  const busy = store.getState().active;
  const majority = run.frame().islands.find(({ hasQuorum }) => hasQuorum);
  store.getState().setMember(busy, majority?.members.at(-1) ?? 0);
  void enter(line);
  store.getState().openSides();
  const { sides, active } = store.getState();
  expect(sides[1] === busy).toBe(isKept);
  expect(active).toBe(sides[0]);
});

test('Ctrl-C interrupts the put that has handed the input to the other side, unless a line is being typed there', async () => {
  const { play, store, active, enter } = partitioned(5, 1);
  store.getState().openSides();
  await enter('put color blue');
  const [writer = 0, other = 0] = store.getState().sides;
  store.getState().shell(other)?.edit('put');
  store.getState().shell(other)?.interrupt();
  expect(store.getState().shell(writer)?.state().running).toBeDefined();
  play(1);
  store.getState().shell(other)?.interrupt();
  expect(active()).toMatchObject({ client: writer, session: { finished: [{ exit: { signal: 'SIGINT' } }] } });
});

test.each([1, 2, 3, 4, 5])('Both sides keeps a watch on n%i in the pane of its side', (member) => {
  const { run, play, store, enter } = partitioned(5, 1);
  const watcher = store.getState().active;
  store.getState().setMember(watcher, member);
  void enter('watch name');
  play(1);
  store.getState().openSides();
  const { tabs, panes } = store.getState();
  const shown = panes.find(({ clients }) => clients.includes(watcher))?.shown;
  expect(sideOf(run.frame(), member)?.members).toContain(tabs.find(({ client }) => client === shown)?.member);
});

test('two consoles that have exchanged their sides still count as both sides, and exchange their parts', async () => {
  const { run, store, active, enter } = partitioned(5, 1);
  store.getState().openSides();
  const { sides, tabs, setMember, activate } = store.getState();
  const [first = 0, second = 0] = sides;
  const memberOf = (client: number) => tabs.find((tab) => tab.client === client)?.member ?? 0;
  setMember(first, memberOf(second));
  setMember(second, memberOf(first));
  expect(hasSideConsoles(run.frame(), store.getState())).toBe(true);
  activate(second);
  await enter('put color blue');
  await enter('put color yellow');
  expect([active()?.client, store.getState().postponed]).toEqual([first, { client: first }]);
});
