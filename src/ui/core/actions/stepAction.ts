/**
 * Recognizes that the user does what the lesson's primary button would do, so that the lesson advances instead of branching. Pure.
 */
import { deepEqual } from '../../../base/index.ts';
import type { Action } from '../../../workers/index.ts';
import type { ClusterRequests } from './clusterRequests.ts';
import type { FaultActions } from './faultActions.ts';

export type BranchingActions = ClusterRequests & FaultActions;
type Matchers = { readonly [Name in keyof BranchingActions]?: (...args: Parameters<BranchingActions[Name]>) => boolean };

/** The member that an action affects, or that a request is sent to. */
export function memberOfAction(action: Action): number | undefined {
  if (action.type === 'call') return action.endpoints[0];
  if (action.type === 'electionTimeout') return action.members[0];
  if ('cause' in action && action.cause.startsWith('isolate:')) return Number(action.cause.slice('isolate:'.length));
  return 'member' in action ? action.member : undefined;
}

export function isCommandOf(action: Action | undefined, line: string): boolean {
  const words = (text: string) => text.replace(/^\s*etcdctl\s/, '').match(/\S+/g);
  return action?.type === 'call' && deepEqual(words(action.text), words(line));
}

/** For each of the page's actions, whether a call to it means `action`. One link stands for all that the action cuts or heals. */
export function matchersOf(action: Action): Matchers {
  const onMember = (type: Action['type']) => (member: number) => action.type === type && memberOfAction(action) === member;
  const links = action.type === 'cut' || action.type === 'heal' || action.type === 'slow' ? action.links : [];
  const onLink = (type: Action['type']) => (a: number, b: number) =>
    action.type === type && links.some((link) => link.includes(a) && link.includes(b));
  return {
    stop: onMember('crash'),
    start: onMember('restart'),
    pause: onMember('pause'),
    resume: onMember('resume'),
    isolate: onMember('cut'),
    triggerElectionTimeout: (members) => deepEqual(action, { type: 'electionTimeout', members }),
    cutLink: onLink('cut'),
    healLink: onLink('heal'),
    slowLink: onLink('slow'),
    restoreLinkSpeed: onLink('slow'),
    buildWall: (plan) => plan.links.length === links.length && plan.links.every(([a, b]) => onLink('cut')(a, b)),
    removeWall: (crossed) => crossed.some(([a, b]) => onLink('heal')(a, b)),
    rejoin: (member) => action.type === 'heal' && links.some((link) => link.includes(member)),
    healAll: () => action.type === 'heal',
    inject: (fault) => deepEqual(action, fault),
    putNext: () => action.type === 'call' && action.request.type === 'put',
    runCommand: (line) => isCommandOf(action, line),
  };
}
