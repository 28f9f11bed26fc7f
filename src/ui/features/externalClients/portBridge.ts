/** Opens the members' ports for external clients through the local server, and connects them to whichever run is current. */

import { loadExternalClients, loadLocalServer } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { isReadOnly } from '../../core/stores/activity.ts';
import { storedPorts, storedSpeed } from './persistedPorts.ts';

/** Rejects if a lazy-loaded chunk fails to load. */
export async function openPortBridge({ runs, overlay, pageState, scheduler, toasts }: AppServices): Promise<void> {
  if (pageState.getState().portBridge?.isDisconnected === false) return;
  const [{ connectLocalServer }, { openClientBridge }] = await Promise.all([loadLocalServer(), loadExternalClients()]);
  const channel = await connectLocalServer();
  if (channel === undefined) {
    toasts.getState().show({ text: (messages) => messages.externalClients.noServer, undo: undefined, tone: 'refused' });
    return;
  }
  const setSlowMotion = (isSlowMotion: boolean) => bridge.setSlowMotion(isSlowMotion);
  const speed = storedSpeed.read();
  pageState.setState({
    portBridge: {
      ports: [],
      hasClients: false,
      speed,
      waiting: 0,
      budgetLevel: 'normal',
      isDisconnected: false,
      setSlowMotion,
      close,
    },
  });
  overlay.getState().open('externalClientsBar');
  const bridge = openClientBridge(channel, runs.getState().run, {
    ports: storedPorts.read() ?? [],
    speed,
    isOpen: (run) => run.state().atLive && !isReadOnly(runs.getState().activity),
    wake: scheduler.wake,
    onChange(state) {
      if (state.isDisconnected) unsubscribe();
      if (state.ports.length > 0) {
        storedPorts.write(state.ports);
        storedSpeed.write(state.speed);
      }
      pageState.setState({ portBridge: { ...state, setSlowMotion, close } });
    },
  });
  const unsubscribe = runs.subscribe(({ run, activity }, before) => {
    if (run !== before.run) bridge.serve(run);
    if (activity !== before.activity) bridge.refresh();
  });

  function close(): void {
    unsubscribe();
    bridge.close();
    storedPorts.write(undefined);
    storedSpeed.write(undefined);
    overlay.getState().close('externalClientsBar');
    pageState.setState({ portBridge: undefined });
  }
}
