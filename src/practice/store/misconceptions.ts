/** The misconceptions behind the wrong options of each kind. Their order is part of the generator's version. */

const OF_KEY_RANGES = ['keyIsPrefix', 'prefixIsDirectory'] as const;
const OF_COMPACTION = ['compactionIsInclusive', 'compactionDropsAllHistory', 'compactedIsSkipped', 'compactedIsReadable'] as const;

export const MISCONCEPTIONS = {
  keyMetadata: [
    'revisionPerKey',
    'getAddsRevision',
    'deleteAddsNoRevision',
    'emptyDeleteCounts',
    'revisionPerDeletedKey',
    'sameValueIsIgnored',
    'deleteKeepsMetadata',
    'putResetsCreate',
    'versionCountsUpdates',
    'versionIsRevision',
  ],
  get: [
    ...OF_KEY_RANGES,
    ...OF_COMPACTION,
    'compactionDropsOldKeys',
    'getIsBeforeRevision',
    'getIsOnlyRevision',
    'getIsSinceRevision',
    'getListsVersions',
    'deleteErasesHistory',
    'deleteAwaitsCompaction',
  ],
  watch: [
    ...OF_KEY_RANGES,
    ...OF_COMPACTION,
    'watchSendsCurrent',
    'watchReplaysAll',
    'watchIsAfterRevision',
    'watchSkipsHistory',
    'watchSendsLatest',
    'watchSkipsDeletes',
    'watchFiresOnce',
    'sameValueIsIgnored',
    'emptyDeleteCounts',
  ],
  /** Several may lead to one option. The first is named, so the specific ones come first. */
  txn: [
    'absentKeyFails',
    'sameValueIsIgnored',
    'deleteKeepsMetadata',
    'putResetsCreate',
    'valueDetectsWrites',
    'sharedSnapshot',
    'oldStateMatches',
    'firstTxnWins',
    'lastTxnWins',
    'raceFailsBoth',
  ],
} as const;

export type StoreMisconception = (typeof MISCONCEPTIONS)[keyof typeof MISCONCEPTIONS][number];
