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
