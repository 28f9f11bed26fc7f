/** Names a run's unsafe switches in a list of runs, a comparison or an exported image. Renders nothing if it has none. */
import { useMessages } from '../../core/appContext.tsx';
import styles from './UnsafeLabel.module.css';
import { unsafeNotice } from './unsafeNotice.ts';

interface UnsafeLabelProps {
  /** Undefined in the records of earlier releases. */
  readonly names: readonly string[] | undefined;
  /** Adds that this is not etcd's behaviour, for an image that is seen without the page. */
  readonly isExplained?: boolean;
}

export function UnsafeLabel({ names = [], isExplained = false }: UnsafeLabelProps) {
  const messages = useMessages();
  if (names.length === 0) return undefined;
  return (
    <span className={styles.label} data-unsafe>
      {isExplained ? unsafeNotice(messages, names) : messages.topbar.unsafe.label(names.join(', '))}
    </span>
  );
}
