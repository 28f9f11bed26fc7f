/** Detects that a console session's member has been removed from the cluster, and suggests another. */

import { deepEqual } from '../../../../base/index.ts';
import { diagnoseMember, membershipStatusOf } from '../../../../view/index.ts';
import { useFrame } from '../../../core/hooks.ts';

/** `ask` is the ordinal of a member to use instead; 0 = none. */
export interface RemovedEndpoint {
  readonly ask: number;
}

/** Undefined while the member belongs to the cluster. */
export function useRemovedEndpoint(member: number): RemovedEndpoint | undefined {
  return useFrame((frame) => {
    const endpoint = frame.members[member - 1];
    if (endpoint === undefined || membershipStatusOf(endpoint) !== 'removed') return undefined;
    const diagnosis = diagnoseMember(frame, member);
    const name = diagnosis?.is === 'removed' ? diagnosis.ask : undefined;
    return { ask: 1 + frame.members.findIndex((other) => other.name === name) };
  }, deepEqual);
}
