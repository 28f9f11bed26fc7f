/** Draws etcdctl commands about keys, leases, watches, locks and elections, and runs them as the page's consoles do. */
import { below, between, chance, createPrng, formatHex, memberName, type Prng, pick } from '../../../base/index.ts';
import { type CollectedRun, collectRun, etcdctl, memberAt, pausable } from '../../../console/index.ts';
import {
  actInline,
  type ClientModel,
  createCallers,
  type InlineRun,
  type ReleasedOutput,
  revisionOf,
  shuffled,
} from '../../../sim/index.ts';
import { MEMBER_NAMES } from './moments.ts';

/** Each of these clients runs one command at a time, until it is interrupted. The disturbances pause and isolate the first two. */
const CONTENDERS = [1, 2, 3];
const WATCHERS = [4, 5];
const KV_CLIENT = 6;
/** Above the numbers that `callAt` assigns. */
const FIRST_CALL = 100_000;

export interface RandomConsoles {
  /** By client, oldest first. */
  readonly commands: ReadonlyMap<number, readonly CollectedRun[]>;
  dispatch(released: ReleasedOutput): void;
  /** Starts or interrupts a command, or pauses or resumes a contender. The model supplies revisions and leases to ask for. */
  act(model: ClientModel): void;
}

export function createRandomConsoles(run: InlineRun): RandomConsoles {
  const { kernel } = run;
  const prng = createPrng(kernel.scenario.seed, 'commands');
  const callers = createCallers({
    live: () => kernel.now,
    act(action) {
      actInline(run, action);
      return true;
    },
    ordinalOf: (endpoint) => memberAt(endpoint, MEMBER_NAMES),
    firstCall: FIRST_CALL,
  });
  const commands = new Map<number, readonly CollectedRun[]>();
  const leases = new Set(['1']);

  function start(client: number, line: string): void {
    const target = pausable(callers.of(client));
    callers.of(client).onPause((isPaused) => (isPaused ? target.pause() : target.resume()));
    const members = shuffled(prng, kernel.members).slice(0, pick(prng, [1, 1, 3]));
    const program = etcdctl(line.split(' '), { env: {}, endpoints: members.map(({ ordinal }) => `${memberName(ordinal)}:2379`) });
    const command = collectRun(program, target, line.startsWith('txn') ? drawTxn(prng) : '', false);
    commands.set(client, [...(commands.get(client) ?? []), command]);
  }

  function startOrInterrupt(client: number, line: string): void {
    const last = commands.get(client)?.at(-1);
    if (last === undefined || last.exit !== undefined) start(client, line);
    else if (chance(prng, 1, 3)) last.running.interrupt();
  }

  return {
    commands,
    dispatch: ({ notifications, actions }) => callers.dispatch(notifications, kernel.now, actions),
    act(model) {
      for (const id of model.leases.keys()) leases.add(formatHex(id));
      const roll = below(prng, 20);
      const client = pick(prng, CONTENDERS);
      if (roll < 4) startOrInterrupt(client, chance(prng, 3, 4) ? 'lock job --ttl=3' : `elect db c${client}`);
      else if (roll < 5) actInline(run, { type: pick(prng, ['pauseClient', 'resumeClient'] as const), client });
      else if (roll < 6) startOrInterrupt(pick(prng, WATCHERS), `watch ${drawRange(prng)}`);
      else {
        const line = drawLine(prng, revisionOf(model.store), pick(prng, [...leases]));
        start(KV_CLIENT, `${line} --command-timeout=${pick(prng, ['20ms', '1s', '5s', '5s'])}`);
      }
    },
  };
}

function drawLine(prng: Prng, currentRevision: number, lease: string): string {
  const revision = Math.max(1, currentRevision + 1 - below(prng, 6));
  const put = `put ${drawKey(prng)} v${below(prng, 1_000)}`;
  const get = `get ${drawRange(prng)} --consistency=${pick(prng, ['l', 's', 's'])}`;
  const groups = [
    [put, put, `${put} --lease=${lease}`],
    [put, 'txn', 'txn', `del ${drawRange(prng)}`],
    [get, get, `${get} --limit=1`, `${get} --keys-only`],
    [get, `${get} --rev=${revision}`, `compaction ${revision}`],
    [`lease grant ${between(prng, 2, 5)}`, `lease revoke ${lease}`, `lease timetolive ${lease}`, `del job/${lease}`],
  ];
  return pick(prng, pick(prng, groups));
}

function drawTxn(prng: Prng): string {
  const branch = () => pick(prng, ['put k0 t\ndel k1', `del ${drawRange(prng)}`, `get ${drawKey(prng)} --consistency=s`]);
  return `version("${drawKey(prng)}") > "1"\n\n${branch()}\n\n${branch()}\n\n`;
}

function drawKey(prng: Prng): string {
  return `k${below(prng, 3)}`;
}

function drawRange(prng: Prng): string {
  return chance(prng, 1, 3) ? 'k --prefix' : drawKey(prng);
}
