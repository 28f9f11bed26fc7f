/** Names a run's unsafe switches in a list of runs, a comparison or an exported image. Renders nothing if it has none. */

import { hasUnsafeSwitch } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import styles from './UnsafeLabel.module.css';
import { switchesLabel, unsafeNotice } from './unsafeNotice.ts';

interface UnsafeLabelProps {
  /** Undefined in the records of earlier releases. */
  readonly names: readonly string[] | undefined;
  /** Adds that this is not etcd's behaviour, for an image that is seen without the page. */
  readonly isExplained?: boolean;
}

export function UnsafeLabel({ names: switches = [], isExplained = false }: UnsafeLabelProps) {
  const messages = useMessages();
  const disclosure = useDisclosure();
  // The records of runs name this switch too, but the page shows it as a setting.
  const names = switches.filter((name) => name !== 'no-check-quorum');
  if (names.length === 0) return undefined;
  return (
    <span className={styles.label} data-unsafe={hasUnsafeSwitch(names)}>
      {isExplained ? unsafeNotice(messages, names, disclosure.switches) : switchesLabel(messages, names)}
    </span>
  );
}
