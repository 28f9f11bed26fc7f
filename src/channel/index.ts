export * from './multiplexer.ts';
export { openRemoteTarget, type RemoteTarget, serveTarget } from './remoteConsoleTarget.ts';
export { EXTERNAL_CLIENT, type MemberState, TAB, type TabGreeting, type TabPorts, type TabUpdate } from './tabClusterMessages.ts';
