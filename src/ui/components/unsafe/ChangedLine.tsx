/** A switch as pseudo-code: the original line above the changed one. */
import type { UnsafeSwitch } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import styles from './ChangedLine.module.css';
import { SWITCH_TABLE } from './switchTable.ts';

export function ChangedLine({ name }: { readonly name: UnsafeSwitch }) {
  const texts = useMessages().lab;
  const [original, changed] = SWITCH_TABLE[name].code;
  return (
    <dl className={styles.lines}>
      <dt>{texts.original}</dt>
      <dd translate="no">{original}</dd>
      <dt>{texts.changed}</dt>
      <dd translate="no">
        <b>{changed}</b>
      </dd>
    </dl>
  );
}
