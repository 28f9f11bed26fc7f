/**
 * Attaches an end follower (endFollower.ts) to a scrolling box. The consoles, the list of changes and the server log all use it.
 */
import { type RefCallback, type RefObject, useCallback, useRef, useState } from 'react';
import { createEndFollower, type EndFollower, type FollowOptions, type FollowStatus } from './endFollower.ts';

export interface FollowedBox extends FollowStatus, Pick<EndFollower, 'setMode'> {
  /** The box's `ref`. */
  readonly attach: RefCallback<HTMLElement>;
  readonly box: RefObject<HTMLElement | null>;
}

/** @param options must be a constant */
export function useFollowEnd(options: FollowOptions): FollowedBox {
  const box = useRef<HTMLElement>(null);
  const follower = useRef<EndFollower>(undefined);
  const [isFollowing, setFollowing] = useState(true);
  const [hasMoreBelow, setMoreBelow] = useState(false);
  const attach = useCallback(
    (element: HTMLElement | null): void => {
      box.current = element;
      follower.current?.dispose();
      follower.current = undefined;
      if (element === null) return;
      follower.current = createEndFollower(element, options, (status) => {
        setFollowing(status.isFollowing);
        setMoreBelow(status.hasMoreBelow);
      });
    },
    [options],
  );
  const setMode: EndFollower['setMode'] = useCallback((mode, id) => follower.current?.setMode(mode, id), []);
  return { attach, box, isFollowing, hasMoreBelow, setMode };
}
