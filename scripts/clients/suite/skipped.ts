/**
 * etcd's tests that cannot run against a served cluster, with the reasons. `cluster.go` also skips every test whose cluster
 * configuration `serve` does not support.
 */

const NOT_READY = 'needs a member that serves before it has a quorum, which only the in-process test members of etcd do';
const FLAG = 'restarts a member with different flags';
const TLS = 'serve has no TLS';
const SERVER = "calls a member's internal functions";
const DATABASE = "writes into a member's database file";
const ADDED = 'needs a member that is added but not started; serve starts it at once';

export const SKIPPED_TESTS: Readonly<Record<string, string>> = {
  TestBalancerUnderServerStopInflightSerializableGetOnRestart: NOT_READY,
  TestDetectKvOrderViolation: NOT_READY,
  TestDetectTxnOrderViolation: NOT_READY,
  TestUnresolvableOrderViolation: NOT_READY,
  TestForceNewCluster: FLAG,
  TestRestartRemoved: FLAG,
  TestV3StorageQuotaAPI: FLAG,
  TestTLSReloadAtomicReplace: TLS,
  TestTLSReloadCopy: TLS,
  TestTLSReloadCopyIPOnly: TLS,
  TestFirstCommitNotification: SERVER,
  TestMoveLeader: SERVER,
  TestTransferLeadershipWithLearner: SERVER,
  TestMaintenanceSnapshotErrorInflight: DATABASE,
  TestMaintenanceSnapshotWithVersionErrorInflight: DATABASE,
  TestIssue2904: 'starts a member that was removed while it was down; serve has released its slot',
  TestMemberPromote: ADDED,
};

/** These files access members' internals: servers, files, logs and certificates. */
export const SKIPPED_FILES: readonly string[] = [
  'corrupt_test.go',
  'grpc_test.go',
  'hashkv_test.go',
  'member_test.go',
  'tracing_test.go',
  'utl_wal_version_test.go',
  'v3_alarm_test.go',
  'v3_failover_test.go',
  'v3_tls_test.go',
  'v3_watch_restore_test.go',
].map((name) => `integration/${name}`);
