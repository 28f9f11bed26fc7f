/** How earlier releases referred to the questions of the built-in lessons. These tables never change. */

interface LegacyQuestions {
  readonly steps: readonly number[];
  /** How the keys of their votes begin: a class stored votes by a question's time and English text. */
  readonly voteKeys: readonly string[];
}

/** The questions of the releases that stored no version. */
export const LEGACY_QUESTIONS: Readonly<Record<string, LegacyQuestions>> = {
  L01: { steps: [1], voteKeys: ['1233000 The'] },
  L02: { steps: [0, 4], voteKeys: ['1002000 This', '6405000 After'] },
  L03: { steps: [1, 5], voteKeys: ['1353000 n3', '970000 n1'] },
  L04: { steps: [1, 5], voteKeys: ['2000 n1', '32000 Entries'] },
  L05: { steps: [0], voteKeys: ['1303000 The'] },
  L06: { steps: [1, 4], voteKeys: ['2086000 n2', '2473000 All'] },
  L07: { steps: [1, 4], voteKeys: ['6983000 n3', '982000 Still'] },
  L08: { steps: [1], voteKeys: ['22000 n1'] },
  L10: { steps: [1], voteKeys: ['2012000 n1'] },
  L11: { steps: [3], voteKeys: ['1083000 The'] },
  L12: { steps: [0], voteKeys: ['1353000 n1'] },
  L13: { steps: [0], voteKeys: ['1373000 x=1'] },
  L14: { steps: [0, 5], voteKeys: ['1603000 n3', '3063000 The'] },
  L16: { steps: [1, 5], voteKeys: ['1003000 Both', '3541000 A'] },
  L17: { steps: [2, 4], voteKeys: ['992000 Next', '1033000 a'] },
  L18: { steps: [0, 4], voteKeys: ['1353000 /cron/jobs/job1', '2156000 The'] },
  L20: { steps: [2, 5], voteKeys: ['7105000 One', '5053000 In'] },
  L21: { steps: [1], voteKeys: ['1032000 Which'] },
  L22: { steps: [2, 6], voteKeys: ['13231000 n4', '7027000 n3'] },
  L23: { steps: [1, 4], voteKeys: ['1271000 n3', '1380000 The'] },
};

/** The ids of the questions, in the order of the releases that identified a question by its index. */
export const INDEXED_QUESTIONS: Readonly<Record<string, readonly string[]>> = {
  intro: ['afterPartition'],
  L01: ['whenOk'],
  L02: ['fourMembers', 'timedOutPut'],
  L03: ['missedEntries', 'staleEntries'],
  L04: ['firstTerm', 'loggedCommands'],
  L05: ['leaderless'],
  L06: ['whoWins', 'afterTie'],
  L07: ['higherTermReturns', 'flakyLink'],
  L08: ['whoCanWin'],
  L10: ['onMajority'],
  L11: ['sameError'],
  L12: ['minorityPut'],
  L13: ['afterOutage'],
  L14: ['twoReads', 'localRead'],
  L16: ['racingTxns', 'retriedTxn'],
  L17: ['recreatedKey', 'pastRead'],
  L18: ['getWithoutPrefix', 'missedEvent'],
  L20: ['whoDeletes', 'leaseAfterElection'],
  L21: ['afterCompaction'],
  L22: ['addedFirst', 'learnerPut'],
  L23: ['discardedEntries', 'revisionAfterSnapshot'],
  L24: ['pausedHolder', 'unfencedWrite', 'fencedWrite'],
  L25: ['lateWatch', 'lostServer', 'configDelay'],
  L26: ['staleUpdate', 'compactedWatch', 'podsWithoutQuorum'],
};
