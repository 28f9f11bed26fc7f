/** Detects that a console session's member has been removed from the cluster, and suggests another. */
import { standingOf, troubleOf } from '../../../view/index.ts';
import { useFrame } from '../../core/hooks.ts';
import { same } from '../log/deepEqual.ts';

/** `ask` is the ordinal of a member to use instead; 0 = none. */
export interface Removed {
  readonly ask: number;
}

/** Undefined while the member belongs to the cluster. */
export function useRemoved(member: number): Removed | undefined {
  return useFrame((frame) => {
    const endpoint = frame.members[member - 1];
    if (endpoint === undefined || standingOf(endpoint) !== 'removed') return undefined;
    const trouble = troubleOf(frame, member);
    const name = trouble?.is === 'removed' ? trouble.ask : undefined;
    return { ask: 1 + frame.members.findIndex((other) => other.name === name) };
  }, same);
}
