/**
 * Messages that connect real clients to the cluster in a tab. The page opens a subchannel to {@link TAB}, and the server opens the
 * member ports. For each client connection, the server opens a subchannel to {@link EXTERNAL_CLIENT}, which the page serves with a
 * client of its run (`remoteConsoleTarget.ts`).
 */
export const TAB = 'tab';
export const EXTERNAL_CLIENT = 'visitor';

/** `up`: serves requests; `paused`: accepts connections but reads nothing; `down`: the port is closed. */
export type TabMemberState = 'up' | 'paused' | 'down';

/** The page's initial message to {@link TAB}. */
export interface TabGreeting {
  /** The ports from before a reload, by ordinal - 1; empty: any. */
  readonly ports: readonly number[];
  readonly cluster: readonly TabMemberState[];
}

/** Later messages from the page. */
export type TabUpdate =
  /** Either a new cluster (states by ordinal - 1), which drops all connections, or one member's new state. */
  { readonly cluster: readonly TabMemberState[] } | { readonly member: number; readonly state: TabMemberState };

/** The server's only reply: the ports by ordinal - 1, including those reserved for future members. */
export interface TabPorts {
  readonly ports: readonly number[];
}
