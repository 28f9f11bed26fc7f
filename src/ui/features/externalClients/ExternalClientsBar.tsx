/** Status bar shown while ports are open for external clients: their endpoints, the connection state and waiting requests. */
import { useRef } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { Button, CloseButton } from '../../components/Button.tsx';
import { CopyButton } from '../../components/CopyButton.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, usePageState, useRunState } from '../../core/hooks.ts';
import type { PortBridge } from '../../core/stores/pageState.ts';
import styles from './ExternalClientsBar.module.css';
import { restartFromSnapshot } from './restartFromSnapshot.ts';

export function ExternalClientsBar() {
  const messages = useMessages().externalClientsBar;
  const bridge = usePageState((state) => state.portBridge);
  if (bridge === undefined) return undefined;
  return (
    <section className={styles.bar} aria-label={messages.title} data-region="outside">
      <b className={styles.title}>{messages.title}</b>
      {bridge.ports.length > 0 && !bridge.isDisconnected && <EndpointsCommand ports={bridge.ports} />}
      <p className={styles.state} role="status" data-waiting={bridge.waiting > 0 || bridge.budgetLevel === 'none' || undefined}>
        <StatusText bridge={bridge} />
      </p>
      {bridge.ports.length > 0 &&
        !bridge.isDisconnected &&
        (bridge.budgetLevel === 'none' ? <RestartButton /> : <SlowPlaybackToggle bridge={bridge} />)}
      <CloseButton label={messages.close} title={messages.close} onClick={bridge.close} />
    </section>
  );
}

function StatusText({
  bridge: { ports, hasClients, speed, waiting, budgetLevel, isDisconnected },
}: {
  readonly bridge: PortBridge;
}) {
  const messages = useMessages().externalClientsBar;
  const atLive = useRunState((state) => state.atLive && !state.playing);
  if (isDisconnected) return messages.lost(`etcdscope --port ${window.location.port}`);
  if (ports.length === 0) return messages.opening;
  if (budgetLevel === 'none') return messages.full;
  if (budgetLevel === 'low') return messages.nearlyFull;
  if (waiting > 0) return atLive ? messages.waits(waiting) : messages.waitsForLive(waiting);
  if (!hasClients) return messages.noClients;
  return speed === undefined ? messages.connected : speed === 'auto' ? messages.connectedSlowMotion : messages.connectedFixedSpeed;
}

function RestartButton() {
  const messages = useMessages().externalClientsBar;
  const services = useApp();
  return (
    <Button
      className={styles.slowMotion}
      kind="primary"
      title={messages.continueNote}
      onClick={() => void restartFromSnapshot(services)}
    >
      {messages.continueInNewCluster}
    </Button>
  );
}

/** Toggles slow playback, because requests are too fast to see at the speed that clients need. */
function SlowPlaybackToggle({ bridge: { speed, setSlowMotion } }: { readonly bridge: PortBridge }) {
  const messages = useMessages().externalClientsBar;
  const isSlowMotion = speed === 'auto';
  return (
    <Button
      className={styles.slowMotion}
      title={isSlowMotion ? undefined : messages.slowMotionNote}
      onClick={() => setSlowMotion(!isSlowMotion)}
    >
      {isSlowMotion ? messages.backToRealTime : messages.slowMotion}
    </Button>
  );
}

/** A copyable `export ETCDCTL_ENDPOINTS=…` command with the current voters and learners. */
function EndpointsCommand({ ports }: { readonly ports: readonly number[] }) {
  const messages = useMessages().externalClientsBar;
  const field = useRef<HTMLInputElement>(null);
  const members = useFrame(
    (frame) => frame.members.filter(({ isVoter, isLearner }) => isVoter || isLearner).map(({ ordinal }) => ordinal),
    shallow,
  );
  const endpoints = members.map((member) => `127.0.0.1:${ports[member - 1]}`);
  const command = `export ETCDCTL_ENDPOINTS=${endpoints.join(',')}`;
  return (
    <span className={styles.usage}>
      <input
        ref={field}
        className={styles.line}
        aria-label={messages.line}
        title={messages.line}
        readOnly
        value={command}
        onFocus={(event) => event.currentTarget.select()}
      />
      <CopyButton field={field} text={command} labels={messages} />
    </span>
  );
}
