/** A button's label that is as wide as the widest one that it can have, so that a change of label moves nothing. */
import styles from './controls.module.css';

export function StableLabel({ among, children }: { readonly among: readonly string[]; readonly children: string }) {
  return (
    <span className={styles.stableLabel} data-labels={among.join('\n')}>
      <span>{children}</span>
    </span>
  );
}
