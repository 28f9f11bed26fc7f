/**
 * Validates requests to downgrade the cluster by one minor version (etcd-io/etcd:server/etcdserver/v3_server.go,
 * server/etcdserver/version/downgrade.go).
 */
import { assert, fail, ok, type Result } from '../../../base/index.ts';
import type { ApiErrorCode } from '../api/errors.ts';
import type { DowngradeRequest } from '../api/index.ts';
import type { StateMachine } from './stateMachine.ts';

const IDENTIFIERS = '(?:[0-9A-Za-z-]+(?:\\.[0-9A-Za-z-]+)*)?';
/** `major.minor`, or a full semantic version with optional pre-release and build parts. Only major and minor are used. */
const VERSION = new RegExp(`^(\\d+)\\.(\\d+)(?:\\.\\d+(?:-${IDENTIFIERS})?(?:\\+${IDENTIFIERS})?)?$`);

/** Validates the format of the version in a request. */
export function validateDowngradeRequest({ action, version }: DowngradeRequest): ApiErrorCode | undefined {
  return action === 'cancel' || VERSION.test(version) ? undefined : 'downgradeVersionFormat';
}

/**
 * Returns the target version if the cluster can downgrade to it.
 * @param version the user's input, in a valid format
 */
export function downgradeTarget({ membership, downgrade }: StateMachine, version: string): Result<string, ApiErrorCode> {
  const match = VERSION.exec(version);
  assert(match !== null, 'a version has the form of one', { version });
  if (membership.clusterVersion === '') return fail('clusterVersionUnavailable');
  const [major, minor] = membership.clusterVersion.split('.').map(Number);
  if (Number(match[1]) !== major || Number(match[2]) !== (minor ?? 0) - 1) return fail('downgradeVersionInvalid');
  return downgrade === '' ? ok(`${Number(match[1])}.${Number(match[2])}.0`) : fail('downgradeInProgress');
}

/** The cluster version as a downgrade response reports it: `3.6`. */
export function shortClusterVersion({ membership }: StateMachine): string {
  return membership.clusterVersion.split('.').slice(0, 2).join('.');
}
