/**
 * The tests of etcd-io/raft. A test in this folder that covers one of them names it before the first colon of its title;
 * tests/scripts/checklists.test.ts checks that all are covered.
 */

/** Test names by upstream file. */
export const UPSTREAM_TESTS: Readonly<Record<string, string>> = {
  'raft_test.go': `
    TestProgressLeader TestProgressResumeByHeartbeatResp TestProgressPaused TestProgressFlowControl
    TestUncommittedEntryLimit TestLeaderElection TestLeaderElectionPreVote TestLearnerElectionTimeout
    TestLearnerPromotion TestLearnerCanVote TestLeaderCycle TestLeaderCyclePreVote TestLeaderElectionOverwriteNewerLogs
    TestLeaderElectionOverwriteNewerLogsPreVote TestVoteFromAnyState TestPreVoteFromAnyState TestLogReplication
    TestLearnerLogReplication TestSingleNodeCommit TestCannotCommitWithoutNewTermEntry TestCommitWithoutNewTermEntry
    TestDuelingCandidates TestDuelingPreCandidates TestCandidateConcede TestSingleNodeCandidate
    TestSingleNodePreCandidate TestOldMessages TestProposal TestProposalByProxy TestCommit TestPastElectionTimeout
    TestStepIgnoreOldTermMsg TestHandleMsgApp TestHandleHeartbeat TestHandleHeartbeatResp TestRaftFreesReadOnlyMem
    TestMsgAppRespWaitReset TestRecvMsgVote TestRecvMsgPreVote TestStateTransition TestAllServerStepdown
    TestCandidateResetTermMsgHeartbeat TestCandidateResetTermMsgApp TestCandidateSelfVoteAfterLostElection
    TestCandidateSelfVoteAfterLostElectionPreVote TestCandidateDeliversPreCandidateSelfVoteAfterBecomingCandidate
    TestLeaderMsgAppSelfAckAfterTermChange TestLeaderStepdownWhenQuorumActive TestLeaderStepdownWhenQuorumLost
    TestLeaderSupersedingWithCheckQuorum TestLeaderElectionWithCheckQuorum TestFreeStuckCandidateWithCheckQuorum
    TestNonPromotableVoterWithCheckQuorum TestDisruptiveFollower TestDisruptiveFollowerPreVote TestReadOnlyOptionSafe
    TestReadOnlyOptionLease TestReadOnlyWithLearner TestReadOnlyForNewLeader TestReadOnlyDuplicateRequest
    TestLeaderAppResp TestBcastBeat TestRecvMsgBeat TestLeaderIncreaseNext TestSendAppendForProgressProbe
    TestSendAppendForProgressReplicate TestSendAppendForProgressSnapshot TestRecvMsgUnreachable TestRestore
    TestRestoreWithLearner TestRestoreWithVotersOutgoing TestRestoreVoterToLearner TestRestoreLearnerPromotion
    TestLearnerReceiveSnapshot TestRestoreIgnoreSnapshot TestProvideSnap TestIgnoreProvidingSnap TestRestoreFromSnapMsg
    TestSlowNodeRestore TestStepConfig TestStepIgnoreConfig TestNewLeaderPendingConfig TestAddNode TestAddLearner
    TestRemoveNode TestRemoveLearner TestAddNodeCheckQuorum TestPromotable TestRaftNodes TestCampaignWhileLeader
    TestPreCampaignWhileLeader TestCommitAfterRemoveNode TestLeaderTransferToUpToDateNode
    TestLeaderTransferToUpToDateNodeFromFollower TestLeaderTransferWithCheckQuorum TestLeaderTransferToSlowFollower
    TestLeaderTransferAfterSnapshot TestLeaderTransferToSelf TestLeaderTransferToNonExistingNode
    TestLeaderTransferTimeout TestLeaderTransferIgnoreProposal TestLeaderTransferReceiveHigherTermVote
    TestLeaderTransferRemoveNode TestLeaderTransferDemoteNode TestLeaderTransferBack
    TestLeaderTransferSecondTransferToAnotherNode TestLeaderTransferSecondTransferToSameNode TestTransferNonMember
    TestNodeWithSmallerTermCanCompleteElection TestPreVoteWithSplitVote TestPreVoteWithCheckQuorum TestLearnerCampaign
    TestPreVoteMigrationCanCompleteElection TestPreVoteMigrationWithFreeStuckPreCandidate
    TestConfChangeCheckBeforeCampaign TestConfChangeV2CheckBeforeCampaign TestFastLogRejection
    TestLogReplicationWithReorderedMessage
  `,
  'raft_paper_test.go': `
    TestFollowerUpdateTermFromMessage TestCandidateUpdateTermFromMessage TestLeaderUpdateTermFromMessage
    TestRejectStaleTermMessage TestStartAsFollower TestLeaderBcastBeat TestFollowerStartElection
    TestCandidateStartNewElection TestLeaderElectionInOneRoundRPC TestFollowerVote TestCandidateFallback
    TestFollowerElectionTimeoutRandomized TestCandidateElectionTimeoutRandomized TestFollowersElectionTimeoutNonconflict
    TestCandidatesElectionTimeoutNonconflict TestLeaderStartReplication TestLeaderCommitEntry
    TestLeaderAcknowledgeCommit TestLeaderCommitPrecedingEntries TestFollowerCommitEntry TestFollowerCheckMsgApp
    TestFollowerAppendEntries TestLeaderSyncFollowerLog TestVoteRequest TestVoter
    TestLeaderOnlyCommitsLogFromCurrentTerm
  `,
  'raft_snap_test.go, raft_flow_control_test.go': `
    TestSendingSnapshotSetPendingSnapshot TestPendingSnapshotPauseReplication TestSnapshotFailure TestSnapshotSucceed
    TestSnapshotAbort TestMsgAppFlowControlFull TestMsgAppFlowControlMoveForward TestMsgAppFlowControlRecvHeartbeat
  `,
  'log_test.go': `
    TestFindConflict TestFindConflictByTerm TestIsUpToDate TestAppend TestLogMaybeAppend TestCompactionSideEffects
    TestHasNextCommittedEnts TestNextCommittedEnts TestAcceptApplying TestAppliedTo TestNextUnstableEnts TestCommitTo
    TestStableTo TestStableToWithSnap TestCompaction TestLogRestore TestIsOutOfBounds TestTerm
    TestTermWithUnstableSnapshot TestSlice TestScan
  `,
  'log_unstable_test.go': `
    TestUnstableMaybeFirstIndex TestMaybeLastIndex TestUnstableMaybeTerm TestUnstableRestore TestUnstableNextEntries
    TestUnstableNextSnapshot TestUnstableAcceptInProgress TestUnstableStableTo TestUnstableTruncateAndAppend
  `,
  'rawnode_test.go': `
    TestRawNodeStep TestRawNodeProposeAndConfChange TestRawNodeJointAutoLeave TestRawNodeProposeAddDuplicateNode
    TestRawNodeReadIndex TestRawNodeStart TestRawNodeRestart TestRawNodeRestartFromSnapshot TestRawNodeStatus
    TestRawNodeCommitPaginationAfterRestart TestRawNodeBoundedLogGrowthWithPartition TestRawNodeConsumeReady
  `,
  'tracker, quorum, confchange': `
    TestProgressString TestProgressIsPaused TestProgressResume TestProgressBecomeProbe TestProgressBecomeReplicate
    TestProgressBecomeSnapshot TestProgressUpdate TestProgressMaybeDecr TestInflightsAdd TestInflightFreeTo
    TestInflightsFull TestInflightsReset TestDataDriven TestDescribe TestQuick TestConfChangeDataDriven
    TestConfChangeQuick TestRestore
  `,
  'storage_test.go': `
    TestStorageTerm TestStorageEntries TestStorageLastIndex TestStorageFirstIndex TestStorageCompact
    TestStorageCreateSnapshot TestStorageAppend TestStorageApplySnapshot
  `,
  'node_test.go, util_test.go, types_test.go, raftpb': `
    TestDisableProposalForwarding TestNodeReadIndexToOldLeader TestAppendPagination TestCommitPagination
    TestCommitPaginationWithAsyncStorageWrites TestNodeCommitPaginationAfterRestart TestNodeStart TestNodeRestart
    TestNodeRestartFromSnapshot TestNodeAdvance TestNodeProposeAddDuplicateNode TestNodeProposeAddLearnerNode
    TestSoftStateEqual TestIsHardStateEqual TestDescribeEntry TestLimitSize TestIsLocalMsg TestIsResponseMsg
    TestPayloadSizeOfEmptyEntry TestEntryID TestLogSlice TestLeaveJoint TestConfState_Equivalent
  `,
};
