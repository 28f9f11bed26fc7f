/** Names the paused and isolated clients at the stage's bottom edge, where their requests start. */
import { useMessages } from '../../../core/appContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import styles from './ClientFaultLabels.module.css';

export function ClientFaultLabels() {
  const { clientsPaused, clientsIsolated } = useMessages().stage;
  const paused = useFrame(({ faults }) => faults.pausedClients.join(', '));
  const isolated = useFrame(({ faults }) => faults.isolatedClients.join(', '));
  if (paused === '' && isolated === '') return undefined;
  return (
    <p className={styles.labels}>
      {paused !== '' && <span>{clientsPaused(paused)}</span>}
      {isolated !== '' && <span>{clientsIsolated(isolated)}</span>}
    </p>
  );
}
