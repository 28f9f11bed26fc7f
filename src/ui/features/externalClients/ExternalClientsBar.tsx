/** Status bar shown while ports are open for external clients: their endpoints, the connection state and waiting requests. */
import { useRef } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import styles from '../../components/Banner.module.css';
import { Banner, BannerText } from '../../components/Banner.tsx';
import { Button } from '../../components/Button.tsx';
import { CopyButton } from '../../components/CopyButton.tsx';
import controls from '../../components/controls.module.css';
import { useAnnouncedElement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, usePageState, useRunState } from '../../core/hooks.ts';
import type { PortBridge } from '../../core/stores/pageState.ts';
import { restartFromSnapshot } from './restartFromSnapshot.ts';

export function ExternalClientsBar() {
  const messages = useMessages().externalClientsBar;
  const announceStatus = useAnnouncedElement('changed');
  const bridge = usePageState((state) => state.portBridge);
  if (bridge === undefined) return undefined;
  const hasPorts = bridge.ports.length > 0 && !bridge.isDisconnected;
  const isBlocked = bridge.waiting > 0 || bridge.budgetLevel === 'none';
  return (
    <Banner
      aria-label={messages.title}
      data-region="outside"
      buttons={hasPorts && (bridge.budgetLevel === 'none' ? <RestartButton /> : <SlowPlaybackToggle bridge={bridge} />)}
      close={{ label: messages.close, onClick: bridge.close }}
    >
      <BannerText>
        <b>{messages.title}</b>{' '}
        <span className={isBlocked ? styles.urgent : styles.secondary} ref={announceStatus}>
          <StatusText bridge={bridge} />
        </span>
      </BannerText>
      {hasPorts && <EndpointsCommand ports={bridge.ports} />}
    </Banner>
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
    <Button kind="primary" title={messages.continueNote} onClick={() => void restartFromSnapshot(services)}>
      {messages.continueInNewCluster}
    </Button>
  );
}

/** Toggles slow playback, because requests are too fast to see at the speed that clients need. */
function SlowPlaybackToggle({ bridge: { speed, setSlowMotion } }: { readonly bridge: PortBridge }) {
  const messages = useMessages().externalClientsBar;
  const isSlowMotion = speed === 'auto';
  return (
    <Button title={isSlowMotion ? undefined : messages.slowMotionNote} onClick={() => setSlowMotion(!isSlowMotion)}>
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
    <span className={styles.wideCommand}>
      <input
        ref={field}
        className={controls.field}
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
