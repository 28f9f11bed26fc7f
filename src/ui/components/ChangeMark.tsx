/** Briefly outlines its positioned parent when a value changes. */
import { useIsChangeAnimated } from '../core/useAnimatesChanges.ts';
import styles from './ChangeMark.module.css';

/** @param animates see `useAnimatesChanges` */
export function ChangeMark({ value, animates }: { readonly value: number; readonly animates: boolean }) {
  return useIsChangeAnimated(value, animates) && <i key={value} className={styles.mark} data-just-changed />;
}
