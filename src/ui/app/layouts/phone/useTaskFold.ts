/** Folds a challenge and the headline once they leave the picture below them too little height. */

import { useEffect } from 'react';
import { useApp } from '../../../core/appContext.tsx';
import { useKeptState } from '../../../core/keptState.ts';
import { observeSizes } from '../../../core/rendering/observeSizes.ts';
import type { TaskFold } from '../../../learn/challenge/ChallengeBar.tsx';

/** In less height, five members and a client's card become smaller than their labels, px. */
const MIN_PICTURE_HEIGHT = 240;

/** @param picture null while there is nothing to fold */
export function useTaskFold(picture: HTMLElement | null): TaskFold | undefined {
  const { tokens } = useApp();
  // It stays true, because folding gives the picture its height back.
  const [isFoldable, setFoldable] = useKeptState('task.isFoldable', false);
  const [isKeptOpen, setKeptOpen] = useKeptState('task.isKeptOpen', false);
  useEffect(() => {
    if (picture === null) return;
    return observeSizes([picture], () => {
      // In landscape the picture is beside the text, and gains nothing.
      const isBelowText = picture.offsetLeft === 0;
      if (picture.isConnected && isBelowText && picture.offsetHeight < MIN_PICTURE_HEIGHT * tokens.scale()) setFoldable(true);
    });
  }, [picture, tokens, setFoldable]);
  return picture === null ? undefined : { isFoldable, isFolded: isFoldable && !isKeptOpen, setKeptOpen };
}
