/** The row of phases in the headline, and the tally at the leader. */

export const phases = {
  title: (subject: string) => `Progress of ${subject}`,
  election: (candidate: string): string => (candidate === '' ? 'Election' : `Election: ${candidate}`),
  repair: (follower: string) => `Repair ${follower}`,
  names: {
    asked: 'Forward',
    replicating: 'Replicate',
    committed: 'Committed',
    answered: 'Apply and reply',
    refused: 'Refused',
    applied: 'Applied',
    confirmingRead: 'Confirm leader',
    reading: 'Read and reply',
    timeout: 'Timeout',
    preVote: 'Pre-vote',
    vote: 'Vote',
    leader: 'Leader',
    check: 'Check',
    backUp: 'Back up',
    overwrite: 'Overwrite',
    append: 'Append',
    snapshot: 'Snapshot',
    caughtUp: 'Caught up',
  },
  simplePreVote: 'Trial vote',
  marks: { stuck: 'stuck here', abandoned: 'the client stopped waiting', failed: 'failed here' },
  tally: {
    entry: (index: number) => `entry ${index}`,
    needs: (count: number) => `${count} must confirm`,
    needsBoth: 'needs both',
    sides: ['old', 'new'],
    committed: 'committed',
    /** The label of the dots. `have` may exceed `needed`. */
    dots: (have: number, needed: number) => `${have} so far, ${needed} needed`,
  },
};
