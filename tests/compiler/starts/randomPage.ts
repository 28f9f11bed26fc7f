/** Seeded runs as a teacher makes them: random cluster settings, and random actions through the page's own actions and consoles. */
import { setImmediate } from 'node:timers/promises';
import { below, between, chance, createPrng, type Prng, pick } from '../../../src/base/index.ts';
import { ENGLISH } from '../../../src/i18n/index.ts';
import { loadDrill } from '../../../src/lessons/index.ts';
import { applySettings, FAULT_HELP, NETWORK_NAMES, type SavedRun, type SettingFlag } from '../../../src/runs/index.ts';
import { type Action, MIDDLE_LINE, MILLISECOND, ordinalsUpTo, type Scenario, SECOND } from '../../../src/sim/index.ts';
import { switchesOf, UNSAFE_SWITCHES, withSwitches } from '../../../src/sim/run/unsafeSwitches.ts';
import { createClusterRequests } from '../../../src/ui/core/actions/clusterRequests.ts';
import type { Dispatcher } from '../../../src/ui/core/actions/dispatcher.ts';
import { createFaultActions } from '../../../src/ui/core/actions/faultActions.ts';
import { createScheduler } from '../../../src/ui/core/rendering/frameScheduler.ts';
import { bothWays } from '../../../src/ui/core/run/linkLists.ts';
import { createPageState } from '../../../src/ui/core/stores/pageState.ts';
import { createStageToolStore } from '../../../src/ui/core/stores/stageTool.ts';
import { scenarioOfFigure } from '../../../src/ui/features/logEditor/runs.ts';
import { exportWholeRun } from '../../../src/ui/persistence/importExport/exportRun.ts';
import { repairsOf, startChaos } from '../../../src/ui/regions/faults/chaos/startChaos.ts';
import { presentOrdinals, restoreFaults } from '../../../src/view/index.ts';
import type { Run } from '../../../src/workers/index.ts';
import { defaultScenario } from '../../../src/workers/shared/runSetup.ts';
import { consolesOf } from '../../ui/inlineConsoles.ts';
import { openInlineRun } from '../../ui/inlineRun.ts';

const SETTING_VALUES: Readonly<Record<SettingFlag, readonly (string | number | boolean)[]>> = {
  members: ordinalsUpTo(9),
  'pre-vote': [false],
  'check-quorum': [false],
  'heartbeat-interval': [20, 50, 333, 10_000],
  'election-timeout': [100, 500, 1_700, 5_000, 50_000],
  'snapshot-count': [1, 5],
  'snapshot-catchup-entries': [1, 3],
  'quota-backend-bytes': [-1, 1, 30_000],
  'fsync-time': [0, 0.001, 12.345, 400, 10_000],
  'one-entry': [true],
  network: NETWORK_NAMES,
};

const COMMANDS = [
  ...[
    'put a 1',
    'put "b c" "x: #y"',
    'put 名 值',
    'get a',
    'get "" --prefix -w json',
    'get a --consistency=s',
    'del a',
    'compaction 2',
  ],
  ...['put a hello world', 'gte a', 'put a 1 --lease=abc', 'get a --endpoints=n1:2379,n2:2379', 'get a --command-timeout=300ms'],
  ...[
    'watch a',
    'watch a &',
    'lock job',
    'lock job -- echo held',
    'elect e me',
    'lease grant 3',
    'lease list',
    'lease keep-alive abc',
  ],
  ...['member list', 'member remove abc', 'member add x --peer-urls=http://elsewhere:2380 --learner', 'endpoint status --cluster'],
  ...[
    'endpoint health',
    'defrag',
    'alarm list',
    'alarm disarm',
    'snapshot save s.db',
    'user add root:pw',
    'user grant-role root root',
  ],
  ...[
    'auth enable',
    'get a --user=root:pw',
    'get a --user=root:pw &',
    'get a --user=root\nwrong',
    'user add al\npw\npw',
    'x=5',
    'etcdctl put a $x',
    'echo hi > f',
    'etcdctl put a < f',
  ],
  ...['for i in 1 2; do etcdctl put k$i $i; sleep 0.2; done', 'etcdctl get a | nosuch', 'etcdctl put a 2; fault stop 1'],
  ...[
    'txn -i\nvalue("a") = "1"\n\nput a 2\n\nget a\n\n',
    'curl -s n1:2379/v3/kv/range -d \'{"key":"YQ=="}\'',
    'curl -s n1:2379/health',
  ],
];
const NOTES = ['Look at n1.', 'n2: "quoted" #1', '- 节点 3\n*two* lines', { en: 'null', zh: '{' }];

const { snapshot = '' } = (await loadDrill('restoreBackup')).challenge.run.scenario;

/** Starts from the log editor's logs or from Cluster settings, with or without a switch of the lab. */
function drawScenario(prng: Prng, seed: number): Scenario {
  const terms = () =>
    pick(prng, [
      [1, 1, 2, 3],
      [1, 1, 4, 4],
      [1, 5],
      [6, 6],
    ]).slice(0, below(prng, 5));
  const figure = { logs: ordinalsUpTo(between(prng, 1, 7)).map(terms) };
  // Of the second argument, only `possible` is read.
  const logs = chance(prng, 1, 5) ? scenarioOfFigure(figure, { possible: undefined } as never, seed) : undefined;
  // Tutorial rows and scenes pin their timeouts, and a run file may do so for members that never join.
  const pinned = chance(prng, 1, 6) && {
    electionTimeouts: { 1: [10], 2: [19], 3: [12, 15], 4: [17], 5: [19] },
    uneven: { '1>5': 30_000 },
  };
  const base = logs?.ok ? logs.value : { ...defaultScenario(seed), boot: pick(prng, ['etcd', 'lean'] as const), ...pinned };
  const values = Object.entries(SETTING_VALUES).flatMap(([flag, choices]) =>
    chance(prng, flag === 'members' || flag === 'network' ? 4 : 1, 6) ? [[flag, String(pick(prng, choices))]] : [],
  );
  const scenario = applySettings(base, Object.fromEntries(values));
  // Only the runs inside a comparison can have timeouts that are scaled below the format's minimum.
  if (
    !scenario.ok ||
    Object.values(scenario.value.electionTimeouts ?? {})
      .flat()
      .some((ticks) => ticks < 10)
  )
    return drawScenario(prng, seed);
  return chance(prng, 1, 5)
    ? withSwitches(scenario.value, [...switchesOf(scenario.value), pick(prng, UNSAFE_SWITCHES)])
    : scenario.value;
}

function openPage(run: Run) {
  const ignore = () => undefined;
  let inverse: readonly Action[] = [];
  const dispatcher: Dispatcher = {
    ...{
      record: () => () => undefined,
      recordIrreversible: ignore,
      undoFault: ignore,
      refuseUndo: ignore,
      announce: ignore,
      showToast: ignore,
      showError: ignore,
      cancelPending: () => false,
    },
    run: () => run,
    dispatch(_, actions, undo) {
      if (run.actAll(actions)) inverse = undo;
    },
  };
  const consoles = consolesOf(run, Math.min(2, run.scenario.members));
  const type = (line: string) => consoles.getState().submit(consoles.getState().activateIdle(), line);
  const pageState = createPageState();
  const stageTool = createStageToolStore();
  const requests = createClusterRequests({ ...dispatcher, pageState, scheduler: { ...createScheduler(), wake: ignore } });
  pageState.getState().setPrompt({ focus: ignore, clearAll: () => undefined, activateIdle: () => 1, submit: type });
  const undo = () => run.actAll(inverse);
  return { ...requests, ...createFaultActions(dispatcher, stageTool), consoles, stageTool, type, undo };
}

/** Each entry is equally likely. */
function stepsOf(prng: Prng, run: Run, page: ReturnType<typeof openPage>): readonly (() => unknown)[] {
  const members = presentOrdinals(run.frame());
  const a = pick(prng, members.length > 0 ? members : [1]);
  const others = members.filter((member) => member !== a);
  const b = pick(prng, others.length > 0 ? others : [a]);
  const { tabs, shell, setMember } = page.consoles.getState();
  const { client } = pick(prng, tabs);
  const plan = { line: MIDDLE_LINE, links: bothWays(others.filter(() => chance(prng, 3, 4)).map((other) => [a, other])) };
  const wall = run.frame().walls[0]?.links ?? [];
  const command = () => page.type(pick(prng, COMMANDS));
  const fault = () =>
    page.type(`fault ${pick(prng, FAULT_HELP)[0].replace(/(?<=[ ,>-])\d(?=$|[ ,>-])/g, () => String(pick(prng, [a, b, 1])))}`);
  const note = () => {
    const { annotations } = run.state();
    const mark = { at: run.live() - 1, text: pick(prng, NOTES), ...(chance(prng, 1, 4) && { show: { view: 'store' as const } }) };
    const answers = NOTES.map((text, i) => ({ text, isRight: i === 1, why: pick(prng, ['', ...NOTES]) }));
    const written = chance(prng, 1, 3) ? { ...mark, type: 'question' as const, answers } : { ...mark, type: 'caption' as const };
    run.setAnnotations({ ...annotations, marks: [...annotations.marks, written] });
  };
  const linkSteps = [
    ...[() => page.cutLink(a, b, chance(prng, 1, 2)), () => page.healLink(a, b), () => page.slowLink(a, b)],
    ...[() => page.restoreLinkSpeed(a, b), () => page.isolate(a), () => page.rejoin(a), page.healAll, page.partition],
    ...[
      () => page.buildWall(plan),
      () => page.removeWall(wall),
      () => wall.length > 0 && plan.links.length > 0 && page.moveWall(wall, plan),
    ],
    () => [wall.length === 0 && page.partition(), page.moveToOtherSide(a), page.stageTool.getState().leaveSides()],
    () =>
      page.inject({ type: pick(prng, ['dropMessage', 'duplicateMessage'] as const), links: [[a, b]], message: 'MsgApp', id: 1 }),
  ];
  return [
    ...[command, command, command, command, command, command, fault, fault, fault, fault, fault, fault, note, note, note, note],
    ...[() => page.stop(a), () => page.start(a), () => page.pause(a), () => page.resume(a), page.undo, page.putNext],
    ...[() => page.triggerElectionTimeout([a], chance(prng, 1, 2) ? [b] : []), () => page.type(`fault first ${a}`)],
    ...[() => page.addMember(chance(prng, 1, 2)), () => page.promote(a), () => page.remove(a), () => page.replace(a)],
    ...[() => page.transferLeadership(a), () => shell(client)?.interrupt(), () => setMember(client, a)],
    () => page.inject({ type: pick(prng, ['pauseClient', 'resumeClient', 'isolateClient', 'rejoinClient'] as const), client }),
    () => page.type(`fault stop ${a}\nfault ${pick(prng, [`wipe ${a}\nfault start ${a}`, `start ${a} --force-new-cluster`])}`),
    () => startChaos(run, { seed: below(prng, 1_000), duration: 4 }, [client]),
    () => run.actAll(repairsOf(run.frame())),
    () => run.actAll(restoreFaults(run.frame(), run.scenario, { snapshot, members: [1, 2, 3], bumpRevision: 0 })),
    ...(a === b ? [] : linkSteps),
  ];
}

export async function drawRun(seed: number): Promise<SavedRun> {
  const prng = createPrng(seed, 'page');
  const run = openInlineRun(drawScenario(prng, seed), [], pick(prng, [1, 3 * SECOND, 7 * SECOND, 7 * SECOND]));
  const page = openPage(run);
  await page.consoles.faultsLoaded;
  const isBusy = () => page.consoles.getState().tabs.some(({ client }) => page.consoles.getState().shell(client)?.isBusy());
  async function wait(duration: number): Promise<void> {
    // Short advances first, in which commands take their next steps.
    for (let left = duration, step = 5 * MILLISECOND; left > 0; left -= step, step *= 2) {
      while (isBusy()) await setImmediate();
      await run.advanceTo(run.live() + Math.min(left, step));
    }
  }
  for (let steps = between(prng, 3, 14); steps > 0; steps--) {
    pick(prng, stepsOf(prng, run, page))();
    await wait(pick(prng, [1, 7_654, 123_456, 456_789, 2_345_678]));
  }
  const { tabs, active } = page.consoles.getState();
  const saved = exportWholeRun(run, { tabs, active, open: true }, ENGLISH);
  run.dispose();
  return saved;
}
