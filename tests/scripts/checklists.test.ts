/**
 * Checks that every listed upstream test and every trap (tests/console/etcdPitfalls.test.ts) has a counterpart here. A test cites
 * its counterparts before the first colon of its title.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { UPSTREAM_TESTS as STORE } from '../engine/kv/checklist.ts';
import { UPSTREAM_TESTS as RAFT } from '../engine/raft/checklist.ts';

/** From etcd-io/etcd:tests/common, including the JWT tests; without those new in 3.7 (TestKVGetStream). */
const COMMON = `
  TestKVPut TestKVGet TestKVDelete TestKVGetNoQuorum TestTxnSucc TestTxnFail TestWatch
  TestLeaseGrantTimeToLive TestLeaseGrantAndList TestLeaseGrantTimeToLiveExpired TestLeaseGrantKeepAliveOnce TestLeaseGrantRevoke
  TestCompact TestDefragOnline TestAlarm TestAlarmlistOnMemberRestart TestEndpointStatus TestEndpointHashKV TestEndpointHealth
  TestVerifyHashKVAfterCompact TestVerifyHashKVAfterTwoCompactsOnTombstone TestVerifyHashKVAfterCompactOnLastTombstone
  TestVerifyHashKVAfterCompactAndDefrag
  TestMemberList TestMemberListSerializable TestMemberAdd TestMemberRemove TestStatus TestWaitLeader TestWaitLeader_MemberStop
  TestRoleAdd_Simple TestRoleAdd_Error TestRootRole TestRoleGrantRevokePermission TestRoleDelete
  TestUserAdd_Simple TestUserAdd_DuplicateUserNotAllowed TestUserList TestUserDelete TestUserChangePassword
  TestAuthEnable TestAuthDisable TestAuthGracefulDisable TestAuthStatus TestAuthRoleUpdate TestAuthUserDeleteDuringOps
  TestAuthRoleRevokeDuringOps TestAuthWriteKey TestAuthTxn TestAuthPrefixPerm TestAuthLeaseKeepAlive TestAuthRevokeWithDelete
  TestAuthLeaseTimeToLiveExpired TestAuthLeaseTimeToLive TestAuthLeaseGrantLeases TestAuthLeaseRevoke TestAuthMemberAdd
  TestAuthMemberRemove TestAuthTestInvalidMgmt TestAuthRoleGet TestAuthUserGet TestAuthRoleList TestAuthRevisionConsistency
  TestAuthTestCacheReload TestAuthAlarm TestAuthCompact TestAuthJWTExpire
  TestDefragmentWithNoAuth TestDefragmentWithInvalidAuth TestDefragmentWithRootAuth TestDefragmentWithUserAuth
  TestDowngradeWithNoAuth TestDowngradeWithInvalidAuth TestDowngradeWithRootAuth TestDowngradeWithUserAuth
  TestHashKVWithNoAuth TestHashKVWithInvalidAuth TestHashKVWithRootAuth TestHashKVWithUserAuth
  TestMoveLeaderWithNoAuth TestMoveLeaderWithInvalidAuth TestMoveLeaderWithRootAuth TestMoveLeaderWithUserAuth
  TestSnapshotWithNoAuth TestSnapshotWithInvalidAuth TestSnapshotWithRootAuth TestSnapshotWithUserAuth
  TestStatusWithNoAuth TestStatusWithInvalidAuth TestStatusWithRootAuth TestStatusWithUserAuth
`;

/** The tests of etcd-io/etcd:tests/e2e that use etcdctl. */
const E2E = `
  TestCtlV3PutTimeout TestCtlV3GetTimeout TestCtlV3DelTimeout TestCtlV3WatchTimeout TestCtlV3RoleAddTimeout
  TestCtlV3PutIgnoreValue TestCtlV3PutIgnoreLease TestCtlV3GetFormat
  TestCtlV3GetRev TestCtlV3GetMinMaxCreateModRev TestCtlV3GetKeysOnly TestCtlV3GetCountOnly
  TestCtlV3LeaseKeepAlive TestCtlV3Watch TestCtlV3WatchInteractive TestCtlV3Lock TestCtlV3LockWithCmd TestCtlV3Elect
  TestCtlV3MoveLeaderScenarios
  TestCtlV3MemberList TestCtlV3MemberListWithHex TestCtlV3MemberAdd TestCtlV3MemberAddAsLearner
  TestCtlV3MemberAddAsLearnerWithOneMemberDown TestCtlV3MemberUpdate TestCtlV3ConsistentMemberList TestRemoveNonExistingMember
  TestMemberReplace TestMemberReplaceWithLearner TestCtlV3MemberPromoteWithAuth
  TestCtlV3Snapshot TestCtlV3SnapshotCorrupt TestRestoreCompactionRevBump
  TestCtlV3MakeMirror TestCtlV3MakeMirrorModifyDestPrefix TestCtlV3MakeMirrorNoDestPrefix TestCtlV3MakeMirrorWithWatchRev
  TestCtlV3AuthEndpointHealth TestCtlV3AuthAndWatch TestCtlV3AuthAndWatchJWT TestCtlV3AuthFromKeyPerm TestCtlV3AuthSnapshotJWT
`;

/** From etcd-io/etcd:server/lease. */
const LEASE = `
  TestLessorGrant TestLessorRevoke TestLessorRenew TestLessorRenewWithCheckpointer TestLessorRenewExtendPileup TestLessorDetach
  TestLessorRecover TestLessorExpire TestLessorExpireAndDemote TestLessorMaxTTL TestLessorCheckpointScheduling
  TestLessorCheckpointsRestoredOnPromote TestLessorCheckpointPersistenceAfterRestart TestLeaseConcurrentKeys TestLeaseQueue
`;

/** From etcd-io/etcd:server/etcdserver/api/v3compactor. */
const COMPACTOR = 'TestPeriodicMinutes TestPeriodicHourly TestPeriodicPause TestRevision TestRevisionPause';

const TRAPS = [
  'the lease of a put',
  'one revision a transaction',
  'what is counted',
  'the compact revision',
  'comparing what is absent',
  'one put a key',
  'the branch not taken',
  'one response a revision',
  'progress of a watch',
  'the end of a lease',
  'headers',
  'nothing printed',
  'ids',
  'the quota',
  'cut off from the leader',
  'who counts at once',
  'order and ends of ranges',
  'a proposal without an answer',
  'a lease that nobody can renew',
  'hashes after a compaction',
  'attempts that are logged',
];

const NAME = String.raw`Test\w+`;
/** A string literal that starts with upstream test names: a title, or a table cell that becomes part of one. */
const CITATION = new RegExp(String.raw`['"\`](${NAME}(?:, ${NAME})*)(?:: |['"])`, 'g');
const TRAP = /['"`]trap, ([^:]+): /g;

/** Folders that cite tests of etcd's components, whose names may collide with those of its end-to-end tests. */
const PARTS = ['tests/engine/kv', 'tests/engine/raft'];
const files = readdirSync('tests', { recursive: true, encoding: 'utf8' })
  .map((path) => `tests/${path.replaceAll('\\', '/')}`)
  .filter((path) => path.endsWith('.test.ts') && !path.startsWith('tests/scripts/'));
const otherFiles = files.filter((path) => !PARTS.some((part) => path.startsWith(`${part}/`)));

function citedIn(paths: readonly string[], form: RegExp): ReadonlySet<string> {
  const found = paths.flatMap((path) => [...readFileSync(path, 'utf8').matchAll(form)]);
  return new Set(found.flatMap(([, names = '']) => names.split(', ')));
}

const namesIn = (...lists: readonly string[]) => lists.flatMap((list) => list.trim().split(/\s+/));

test.each([
  ['etcd-io/etcd:tests/common', namesIn(COMMON), otherFiles],
  ['etcd-io/etcd:tests/e2e', namesIn(E2E), otherFiles],
  ['etcd-io/etcd:server/lease', namesIn(LEASE), otherFiles],
  ['etcd-io/etcd:server/etcdserver/api/v3compactor', namesIn(COMPACTOR), otherFiles],
  [
    'etcd-io/etcd:server/storage/mvcc',
    namesIn(...Object.values(STORE)),
    files.filter((path) => path.startsWith('tests/engine/kv/')),
  ],
  ['etcd-io/raft', namesIn(...Object.values(RAFT)), files.filter((path) => path.startsWith('tests/engine/raft/'))],
])('every test of %s has a counterpart', (_, names, paths) => {
  const cited = citedIn(paths, CITATION);
  expect(names.filter((name) => !cited.has(name))).toEqual([]);
});

test('every cited upstream test is in a list', () => {
  const lists = [COMMON, E2E, LEASE, COMPACTOR, ...Object.values(STORE), ...Object.values(RAFT)];
  const known = new Set(namesIn(...lists));
  expect([...citedIn(files, CITATION)].filter((name) => !known.has(name))).toEqual([]);
});

test('the listed traps are exactly the tested ones', () => {
  expect([...citedIn(files, TRAP)].sort()).toEqual([...TRAPS].sort());
});
