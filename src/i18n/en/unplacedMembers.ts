/** The messages about members whose peer URL matches no machine. */
import type { UnplacedMembers } from '../../view/index.ts';
import { list, plural } from './lists.ts';

export const unplacedMembers = {
  /** From longest to shortest. */
  captions: ['no machine, cannot start', 'no machine'],
  count: ({ voters, learners }: UnplacedMembers) => {
    const kinds = [voters > 0 ? plural(voters, 'voting member') : '', learners > 0 ? plural(learners, 'learner') : ''];
    return `${list(kinds.filter(Boolean))} ${voters + learners === 1 ? 'has' : 'have'} no machine.`;
  },
  cause: 'A member can never start if it was added with a peer URL that names no machine.',
  remedy:
    'To remove it, run “member remove” with its ID from “member list”. If the majority is lost, restart one member with --force-new-cluster.',
};
