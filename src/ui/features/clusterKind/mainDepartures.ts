/** The departures from Figure 2 that show in a cluster's elections and replication, in the words of the rule table. */
import type { Messages } from '../../../i18n/index.ts';
import type { KindFields } from '../../../workers/index.ts';

export function mainDepartures(
  messages: Messages,
  { preVote, checkQuorum }: KindFields,
): readonly (readonly [name: string, text: string])[] {
  const { table, kind } = messages.rules;
  return [
    ...(preVote ? [table.preVote] : []),
    ...(checkQuorum ? [table.checkQuorum] : []),
    table.noOp,
    table.separateHeartbeats,
    table.rejectionHints,
    // With either option, a member does respond to the leader of an older term.
    preVote || checkQuorum ? table.ignoredOldVote : kind.noReply,
  ];
}
