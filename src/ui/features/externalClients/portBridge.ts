/** Opens the members' ports for external clients through the local server, and connects them to whichever run is current. */
import { outsideWords } from '../../../i18n/index.ts';
import { loadLocal, loadOutside } from '../../../workers/index.ts';
import type { House } from '../../core/appContext.tsx';
import { heldPace, heldPorts, hold } from './persistedPorts.ts';

/** Whether the page was served by the local server on this machine, which is needed to open ports. */
export async function hasDoor(): Promise<boolean> {
  const { hasLocal } = await loadLocal();
  return hasLocal();
}

/** Rejects if a lazy-loaded chunk fails to load. */
export async function openDoor({ runs, desk, scheduler, toasts }: House): Promise<void> {
  if (desk.getState().outside?.isLost === false) return;
  const [{ reachLocal }, { openOutside }] = await Promise.all([loadLocal(), loadOutside()]);
  const channel = await reachLocal();
  if (channel === undefined) {
    toasts.getState().show({ say: (messages) => outsideWords(messages).noServer, undo: undefined, tone: 'refused' });
    return;
  }
  const subscriptions: (() => void)[] = [];
  const watch = (isWatched: boolean) => outside.watch(isWatched);
  const pace = heldPace();
  desk.setState({ outside: { ports: [], isVisited: false, pace, waiting: 0, room: 'ample', isLost: false, watch, close } });
  const outside = openOutside(channel, runs.getState().run, {
    ports: heldPorts() ?? [],
    pace,
    isOpen: (run) => run.state().atLive && desk.getState().guide?.keeps(run) !== true,
    wake: scheduler.wake,
    tell(state) {
      if (state.isLost) unsubscribeAll();
      if (state.ports.length > 0) hold(state.ports, state.pace);
      desk.setState({ outside: { ...state, watch, close } });
    },
  });
  subscriptions.push(
    runs.subscribe(({ run }, before) => {
      if (run !== before.run) outside.serve(run);
    }),
    desk.subscribe(({ guide }, before) => {
      if (guide !== before.guide) outside.look();
    }),
  );

  function unsubscribeAll(): void {
    for (const unsubscribe of subscriptions.splice(0)) unsubscribe();
  }

  function close(): void {
    unsubscribeAll();
    outside.close();
    hold(undefined, undefined);
    desk.setState({ outside: undefined });
  }
}
