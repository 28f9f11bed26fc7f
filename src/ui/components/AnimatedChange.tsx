/** Animates a part of the stage into place when its value changes. */
import { m, type TargetAndTransition } from 'framer-motion';
import { type ReactNode, useState } from 'react';
import { CHANGE_TRANSITION, useAnimatesChanges } from '../core/playhead/useAnimatesChanges.ts';

interface AnimatedChangeProps {
  readonly value: string | number | boolean | undefined;
  /** Keyframes that end at rest. Without an `initial` state, the children are visible even if the animation features never load. */
  readonly keyframes: TargetAndTransition;
  readonly children: ReactNode;
}

export function AnimatedChange({ value, keyframes, children }: AnimatedChangeProps) {
  const animates = useAnimatesChanges();
  // The keyframes are kept, because those for another size would repeat the animation.
  const [last, setLast] = useState({ value, keyframes, isAnimated: false });
  if (last.value !== value) setLast({ value, keyframes, isAnimated: animates && Boolean(value) });
  if (!last.isAnimated) return children;
  return (
    <m.g key={String(value)} animate={last.keyframes} transition={CHANGE_TRANSITION}>
      {children}
    </m.g>
  );
}
