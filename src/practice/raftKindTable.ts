/** The kinds of exercises about a message. */

import { APPEND } from './appendKind.ts';
import { COMMIT } from './commitKind.ts';
import type { RaftKind } from './exercise.ts';
import type { RaftKindDefinition } from './raftKind.ts';
import { TERM_AND_ROLE } from './termAndRoleKind.ts';
import { VOTE } from './voteKind.ts';

export const RAFT_KINDS: { readonly [Kind in RaftKind]: RaftKindDefinition<Kind> } = {
  vote: VOTE,
  append: APPEND,
  commit: COMMIT,
  termAndRole: TERM_AND_ROLE,
};
