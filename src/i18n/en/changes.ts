/** The list of changes. Its changes have the sentences of the headline. */
import type { Now } from '../../view/index.ts';
import { capitalized, list, listWithVerb } from './lists.ts';

export const changes = {
  title: 'What happened',
  empty: 'Your actions will be listed here, with what changed after each.',
  truncated: 'The oldest rows list only actions. Go to one to see its changes, and earlier rows.',
  earlier: 'Earlier',
  earlierTitle: 'Scroll to earlier rows',
  /** The label of an action after the playhead. */
  later: 'Later',
  laterTitle: 'Scroll to later actions',
  goTo: 'Go to a moment',
  actors: { user: 'You', script: 'Script', chaos: 'Chaos' },
  ended: (line: string) => `The page ended “${line}”, which it could not resume.`,
  atLive: 'Now',
  inPast: 'State',
  action: (text: string, isLeader: boolean, _done?: string) => `${capitalized(text)}${isLeader ? ' (the leader)' : ''}`,
  /** The leader's name within an action. English marks the leader after the action instead. */
  leader: (name: string) => name,
  memberRequests: (member: string, added?: string) => ({
    moveLeader: `Transfer leadership to ${member}`,
    memberAdd: `Add ${member}`,
    learnerAdd: `Add ${member} as a learner`,
    memberPromote: `Promote ${member} to voter`,
    memberRemove: `Remove ${member} from the cluster`,
    memberReplace: `Replace ${member} with ${added}`,
  }),
  now: {
    leads: (leader: string, term: number, isStill: boolean) => `${leader} ${isStill ? 'still ' : ''}leads term ${term}`,
    tolerance: (count: number, isMore: boolean) => {
      const more = isMore ? 'more ' : '';
      return count === 0 ? `one ${more}failure can stop it` : `any ${count} ${more}may fail`;
    },
    conflict({ index, terms, isUndecided }: NonNullable<Now['conflict']>): string {
      const holders = terms.map(
        ({ term, members, isCommitted }) => `term ${term}${isCommitted ? ' (committed)' : ''} on ${list(members)}`,
      );
      return `conflict at index ${index}${isUndecided ? ', not yet committed' : ''}: ${holders.join('; ')}`;
    },
    oldData: (members: readonly string[]) => `${listWithVerb(members, 'has', 'have')} old data`,
    removed: 'it is removed, and accepts no writes',
    leasesStopped: 'no lease expires without a leader',
    lock: (client: string, name: string) => `${client} holds lock ${name}`,
    writes: { kept: 'no acknowledged write is lost', lost: 'a committed write is lost' },
    alarm: (alarm: string) => `${alarm} alarm`,
  },
};
