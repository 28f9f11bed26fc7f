/**
 * Connects external clients to the run in the page, through ports that the local server opens for the members
 * (`src/cli/serve/tabClusterPorts.ts`). Each connection becomes a simulated client, like a console: its requests are journaled and
 * drawn.
 */
import {
  type Channel,
  EXTERNAL_CLIENT,
  serveTarget,
  TAB,
  type TabGreeting,
  type TabMemberState,
  type TabPorts,
  type TabUpdate,
} from '../../../channel/index.ts';
import { isPaused } from '../../../view/index.ts';
import type { Run, Speed } from '../runInterface.ts';
import { type ClientProxy, createClientProxy } from './clientProxy.ts';
import { createRealTimeDriver } from './realTimeDriver.ts';
import { type BudgetLevel, trackRequestBudget } from './requestBudget.ts';

/** Client numbers below this are left to the consoles, which count from 1. */
const FIRST_CLIENT = 100;

export interface ClientBridgeState {
  /** By ordinal - 1, including members that have yet to join. Empty while the ports are being opened. */
  readonly ports: readonly number[];
  /** Whether any client is connected. The number of programs is unknown: etcdctl alone opens two connections to each member. */
  readonly hasClients: boolean;
  /** The speed that the user chose for external clients (`auto` to watch their requests); undefined = real time. */
  readonly speed: Speed | undefined;
  /** Number of requests that are waiting for playback to resume. */
  readonly waiting: number;
  /** How much of the run's request budget is left. At `none`, requests wait until the page shows another run. */
  readonly budgetLevel: BudgetLevel;
  /** The connection to the local server was lost unexpectedly. */
  readonly isDisconnected: boolean;
}

interface ClientBridge {
  /** Switches to another run and disconnects the clients of the previous one. */
  serve(run: Run): void;
  /** Call when the result of `isOpen` may have changed. */
  refresh(): void;
  /** Turns automatic speed on or off; it slows time enough to watch requests in flight. */
  setSlowMotion(isSlowMotion: boolean): void;
  /** Closes the ports. */
  close(): void;
}

interface ClientBridgeOptions {
  /** The members' ports before the page was reloaded; empty = any free ports. */
  readonly ports: readonly number[];
  /** The `speed` of the state before the page was reloaded. */
  readonly speed: Speed | undefined;
  /** Whether the run accepts actions now, which it does not while the playhead is in the past. */
  readonly isOpen: (run: Run) => boolean;
  /** Restarts the page's animation loop. */
  readonly wake: () => void;
  readonly onChange: (state: ClientBridgeState) => void;
}

export function openClientBridge(
  channel: Channel,
  first: Run,
  { ports: previousPorts, speed, isOpen, wake, onChange }: ClientBridgeOptions,
): ClientBridge {
  const proxies = new Map<number, ClientProxy>();
  let state: ClientBridgeState = { ports: [], hasClients: false, speed, waiting: 0, budgetLevel: 'normal', isDisconnected: false };
  let run = first;
  let budget = trackRequestBudget(run.journal);
  let cluster = memberStatesOf(run);
  let time = createRealTimeDriver(run, wake, speed);
  /** Open calls whose clients have disconnected; undefined until they have been looked up. */
  let orphanedCalls: number[] | undefined;
  let unsubscribe = run.subscribe(refresh);
  let isClosed = false;

  const subchannel = channel.open(TAB, { ports: previousPorts, cluster } satisfies TabGreeting, {
    onMessage: (message) => update({ ports: (message as TabPorts).ports }), // the server sends nothing else on this line
    onEnd: () => {
      proxies.clear();
      update({ isDisconnected: true, hasClients: false, waiting: 0 });
      end();
    },
  });
  const send = (update: TabUpdate) => subchannel.send(update);

  channel.offer(EXTERNAL_CLIENT, (_greeting, connection) => {
    const servedRun = run;
    const client = freeClient();
    const proxy = createClientProxy(
      servedRun.target(client),
      servedRun.scenario,
      state.ports,
      () => isOpen(servedRun) && budget() !== 'none',
      handleChange,
    );
    const { onMessage, onEnd } = serveTarget(proxy.target, connection);
    proxies.set(client, proxy);
    handleChange();
    return {
      onMessage,
      onEnd(why) {
        if (proxies.get(client) === proxy) proxies.delete(client);
        // A run that is no longer shown is paused. Its open calls are cancelled when it is shown again.
        if (servedRun === run) onEnd(why);
        handleChange();
      },
    };
  });

  /** Client numbers are reused, because every client is drawn on the stage. */
  function freeClient(): number {
    let client = FIRST_CLIENT;
    while (proxies.has(client)) client++;
    return client;
  }

  function update(changes: Partial<ClientBridgeState>): void {
    const next = { ...state, ...changes };
    if (Object.entries(next).every(([key, value]) => state[key as keyof ClientBridgeState] === value)) return;
    state = next;
    onChange(next);
  }

  function handleChange(): void {
    if (isClosed) return;
    const left = budget();
    // Pause when the budget runs out, so that nothing changes (no lease expires) until the user decides how to continue.
    if (left === 'none' && state.budgetLevel !== 'none') run.pause();
    const isBlocked = !run.state().playing || !isOpen(run) || left === 'none';
    const pending = [...proxies.values()].reduce((sum, proxy) => sum + proxy.pendingCount(), 0);
    time.setActivity(proxies.size > 0, pending > 0);
    update({ hasClients: proxies.size > 0, speed: time.chosen(), waiting: isBlocked ? pending : 0, budgetLevel: left });
  }

  function refresh(): void {
    if (isClosed || run.state().phase !== 'ready') return;
    if (run.state().atLive) sendMemberStates();
    if (isOpen(run)) {
      cancelOrphanedCalls();
      for (const proxy of proxies.values()) proxy.flush();
    }
    handleChange();
  }

  function sendMemberStates(): void {
    const now = memberStatesOf(run);
    for (const [i, member] of now.entries()) if (member !== cluster[i]) send({ member: i + 1, state: member });
    cluster = now;
  }

  /** Cancels the calls that were open when the user left the page or this run, because their clients are gone. */
  function cancelOrphanedCalls(): void {
    orphanedCalls ??= run
      .frame()
      .calls.filter(({ client, state }) => client >= FIRST_CLIENT && state === 'open')
      .map(({ id }) => id);
    if (!run.state().playing) return;
    for (const call of orphanedCalls.splice(0)) run.act({ type: 'cancel', call });
  }

  function detachRun(): void {
    unsubscribe();
    time.end();
  }

  function end(): void {
    isClosed = true;
    detachRun();
  }

  return {
    serve(next) {
      const isSlowMotion = time.chosen() === 'auto';
      detachRun();
      run = next;
      orphanedCalls = undefined;
      proxies.clear();
      budget = trackRequestBudget(run.journal);
      cluster = memberStatesOf(run);
      time = createRealTimeDriver(run, wake, isSlowMotion ? 'auto' : undefined);
      unsubscribe = run.subscribe(refresh);
      send({ cluster });
      refresh();
    },
    refresh,
    setSlowMotion(isSlowMotion) {
      time.setSlowMotion(isSlowMotion);
      handleChange();
    },
    close() {
      end();
      subchannel.end();
    },
  };
}

/** While the run is still opening, members count as up and respond later. */
function memberStatesOf(run: Run): readonly TabMemberState[] {
  const isReady = run.state().phase === 'ready';
  const frame = run.frame();
  return frame.members.map(({ health, ordinal }) => {
    if (isReady && health !== 'up') return 'down';
    return isPaused(frame, ordinal) ? 'paused' : 'up';
  });
}
