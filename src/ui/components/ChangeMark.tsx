/** Briefly outlines its positioned parent when a value changes. */
import type { AnimationEvent } from 'react';
import { useIsChangeAnimated } from '../core/playhead/useAnimatesChanges.ts';
import styles from './ChangeMark.module.css';

/** @param animates see `useAnimatesChanges` */
export function ChangeMark({ value, animates }: { readonly value: number; readonly animates: boolean }) {
  return useIsChangeAnimated(value, animates) && <i key={value} className={styles.mark} data-just-changed onAnimationEnd={hide} />;
}

/** A CSS animation starts again when its element is moved, as the members' columns are when a partition heals. */
function hide({ currentTarget }: AnimationEvent<HTMLElement>): void {
  currentTarget.hidden = true;
}
