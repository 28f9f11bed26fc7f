/** The interface between the member ports and a cluster, which runs in this process or in a tab. */
import type { TabMemberState } from '../../channel/index.ts';
import type { ConsoleTarget } from '../../console/index.ts';

/** The cluster's client for one external connection. */
export interface ClientSession {
  readonly target: ConsoleTarget;
  /** The size limit of a gRPC message, in bytes; omitted: etcd's default. */
  readonly maxMessage?: number;
  /**
   * Calls back at once if the member at `endpoint` has no leader, or else when it has had none for long enough that etcd ends
   * require-leader streams. Omitted: the source cannot tell.
   *
   * @returns unsubscribes
   */
  whenLeaderless?(endpoint: string, listener: () => void): () => unknown;
  /** Called when the connection has closed. */
  close(): void;
}

/** A cluster for real clients. Its targets address a member by the endpoint of its port. */
export interface MemberSource {
  connect(): ClientSession;
  /** Subscribes to member state changes; first reports the current states. */
  onMember(listener: (ordinal: number, state: TabMemberState) => void): void;
}
