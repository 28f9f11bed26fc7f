/**
 * Proxies a page's calls to a real cluster: pools connections, adds and renews the auth token, and allows only member endpoints.
 */
import type { Bytes } from '../../base/index.ts';
import type { ConsoleTarget, RetryWarning, StreamEvent, TargetHandle } from '../../console/index.ts';
import type { CallOutcome } from '../../engine/server/index.ts';
import { SECOND } from '../../sim/index.ts';
import type { ConnectionConfig } from './connectionConfig.ts';
import { createGrpcConnection, type GrpcConnection } from './grpcConnection.ts';
import { createRealTarget } from './realClusterTarget.ts';

const LOGIN_TIMEOUT = 5 * SECOND;
/** In bytes. A tab holds several copies of a snapshot in memory until it is saved. */
const MAX_SNAPSHOT_BYTES = 256 * 1024 * 1024;

export interface RealCluster {
  /** Creates a client. Calls without their own credentials use those of `--user`. */
  connect(): ConsoleTarget;
  /** Sets the auth token of `--user`. It is renewed when it expires. */
  setToken(token: Bytes | undefined): void;
  /** The last connection error of an endpoint; undefined if it connected or was never dialed. */
  connectError(endpoint: string): NodeJS.ErrnoException | undefined;
  close(): void;
}

export function openCluster({ endpoints, security, login }: ConnectionConfig): RealCluster {
  const connections = new Map<string, GrpcConnection>();
  /** The endpoints that a page may reach: those of `--endpoints`, and the client URLs in member lists. */
  const allowed = new Set(endpoints);
  let token: Bytes | undefined;

  function connectionTo(endpoint: string): GrpcConnection | undefined {
    const bare = bareUrl(endpoint);
    if (!allowed.has(bare)) return undefined;
    const connection = connections.get(bare) ?? createGrpcConnection(bare, security);
    connections.set(bare, connection);
    return connection;
  }

  function isForbidden(call: readonly string[]): boolean {
    return call.every((endpoint) => connectionTo(endpoint) === undefined);
  }

  function allowListedMembers(outcome: CallOutcome): CallOutcome {
    if (outcome.ok && 'members' in outcome.response)
      for (const url of outcome.response.members.flatMap(({ clientUrls }) => clientUrls)) allowed.add(bareUrl(url));
    return outcome;
  }

  type Credentials = Pick<Parameters<ConsoleTarget['request']>[0], 'token' | 'login'>;

  /** Whether a call uses the credentials of `--user`, having none of its own. */
  function usesDefaultUser(call: Credentials): boolean {
    return login !== undefined && call.token === undefined && call.login === undefined;
  }

  /** Hides attempts that failed for a stale token: a separate etcdctl process would have started with a fresh one. */
  function ignoreStaleToken(listener: ((failed: RetryWarning) => void) | undefined): ((failed: RetryWarning) => void) | undefined {
    return (failed) => {
      if (failed.of === undefined && !STALE_TOKEN_CODES.includes(failed.error.code)) listener?.(failed);
    };
  }

  /** Gets a new token, for streams and for `once` calls, which the client does not retry. */
  function renewToken(target: ConsoleTarget, done: () => void): void {
    if (login === undefined) return;
    const call = { endpoints, request: { type: 'authenticate', ...login }, timeout: LOGIN_TIMEOUT, token: undefined } as const;
    target.request(call, (outcome) => {
      if (outcome.ok && outcome.response.type === 'authenticate') token = outcome.response.token;
      done();
    });
  }

  return {
    connect() {
      const target = createRealTarget(connectionTo);
      return {
        ...target,
        request(call, onReply, onFailed) {
          if (isForbidden(call.endpoints)) {
            onReply({ ok: false, error: NOT_A_MEMBER });
            return { id: undefined, cancel() {} };
          }
          if (!usesDefaultUser(call) || call.request.type === 'authenticate')
            return target.request(call, (outcome) => onReply(allowListedMembers(outcome)), onFailed);
          let current: TargetHandle | undefined;
          let isCancelled = false;
          const send = (listener: typeof onReply) =>
            target.request({ ...call, token, login }, listener, ignoreStaleToken(onFailed));
          current = send((outcome) => {
            if (call.once !== true || outcome.ok || !STALE_TOKEN_CODES.includes(outcome.error.code))
              return onReply(allowListedMembers(outcome));
            renewToken(target, () => {
              if (!isCancelled) current = send(onReply);
            });
          });
          return {
            id: current.id,
            cancel() {
              isCancelled = true;
              current?.cancel();
            },
            hold: (isHeld) => current?.hold?.(isHeld),
          };
        },
        openStream(call, onEvent, onFailed) {
          if (isForbidden(call.endpoints)) {
            onEvent({ type: 'end', error: NOT_A_MEMBER });
            return { id: undefined, cancel() {} };
          }
          const emit = call.request.type === 'snapshot' ? limitSnapshotSize(onEvent, () => handle?.cancel()) : onEvent;
          let handle: TargetHandle | undefined;
          if (!usesDefaultUser(call)) {
            handle = target.openStream(call, emit, onFailed);
            return handle;
          }
          let isCancelled = false;
          const open = (isRenewed: boolean) => {
            const listener: typeof onEvent = (event) => {
              // Renews the token first, so that a reopened stream uses it.
              if (event.type === 'end' && event.error !== undefined && STALE_TOKEN_CODES.includes(event.error.code))
                renewToken(target, () => emit(event));
              else if (!isRenewed && isDenied(event)) {
                handle?.cancel();
                renewToken(target, () => {
                  if (!isCancelled) open(true);
                });
              } else emit(event);
            };
            handle = target.openStream({ ...call, token, login }, listener, ignoreStaleToken(onFailed));
          };
          open(false);
          return {
            get id() {
              return handle?.id;
            },
            cancel() {
              isCancelled = true;
              handle?.cancel();
            },
            hold: (isHeld) => handle?.hold?.(isHeld),
          };
        },
      };
    },
    setToken(next) {
      token = next;
    },
    connectError: (endpoint) => connections.get(endpoint)?.connectError(),
    close() {
      for (const connection of connections.values()) connection.close();
    },
  };
}

type StreamListener = Parameters<ConsoleTarget['openStream']>[1];

/** Cancels a snapshot that is too large for a tab, as soon as its size is known. */
function limitSnapshotSize(emit: StreamListener, stop: () => void): StreamListener {
  let isFinished = false;
  return (event) => {
    if (isFinished) return;
    const part = event.type === 'message' && event.response.type === 'snapshot' ? event.response : undefined;
    isFinished = part !== undefined && part.remainingBytes > MAX_SNAPSHOT_BYTES;
    emit(isFinished ? { type: 'end', error: SNAPSHOT_TOO_LARGE } : event);
    if (isFinished) stop();
  };
}

const SNAPSHOT_TOO_LARGE = {
  code: 'foreign',
  grpc: 'ResourceExhausted',
  text: `the snapshot exceeds the ${MAX_SNAPSHOT_BYTES / 2 ** 20} MiB that a tab can hold: save it with the real etcdctl`,
} as const;

const NOT_A_MEMBER = {
  code: 'foreign',
  grpc: 'PermissionDenied',
  text: 'only members of the cluster can be reached from this page: those in --endpoints, and those in `member list`',
} as const;

/** etcd 3.4 reports "permission denied" for a watch with an expired token, as well as for a missing permission. */
function isDenied(event: StreamEvent): boolean {
  if (event.type !== 'message' || event.response.type !== 'watch') return false;
  const { created, canceled, cancelReason } = event.response;
  return created && canceled && cancelReason.includes('permission denied');
}

/** Errors of a token that has expired, or that predates a change of users or roles. */
const STALE_TOKEN_CODES: readonly string[] = ['invalidAuthToken', 'authRevisionOld', 'userEmpty'];

function bareUrl(endpoint: string): string {
  return endpoint.replace(/^https?:\/\//i, '').replace(/\/$/, '');
}
