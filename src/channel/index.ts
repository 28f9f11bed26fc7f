/** Public API of the protocol between the page and its local server. */
export * from './multiplexer.ts';
export { openRemoteTarget, type RemoteTarget, serveTarget } from './remoteConsoleTarget.ts';
export {
  EXTERNAL_CLIENT,
  TAB,
  type TabGreeting,
  type TabMemberState,
  type TabPorts,
  type TabUpdate,
} from './tabClusterMessages.ts';
