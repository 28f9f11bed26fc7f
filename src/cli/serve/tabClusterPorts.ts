/**
 * Opens member ports for the cluster in a browser tab. The page reports the member states, and each external connection becomes a
 * client of its run. The ports close when the page disconnects or turns them off.
 */
import {
  type Channel,
  EXTERNAL_CLIENT,
  openRemoteTarget,
  type Service,
  type TabGreeting,
  type TabMemberState,
  type TabPorts,
  type TabUpdate,
} from '../../channel/index.ts';
import { MAX_MEMBERS } from '../../sim/index.ts';
import { MAX_PORT, openPorts, portsFrom } from './memberPortManager.ts';
import type { MemberSource } from './memberSource.ts';

/**
 * @param page the channel to the tab
 * @param first the first member's port, unless the page had ports before; 0: any
 */
export function tabPorts(page: Channel, first: number): Service {
  return (greeting, subchannel) => {
    const { ports: previousPorts, cluster } = greeting as TabGreeting; // checked below
    if (!isCluster(cluster) || !previousPorts.every((port) => Number.isInteger(port) && port >= 0 && port <= MAX_PORT))
      throw new TypeError('malformed list of members or ports');
    const wanted = previousPorts.length > 0 ? previousPorts : portsFrom(first, cluster.length);
    let source = openSource(page, cluster);
    const opened = openPorts(wanted, cluster.length, MAX_MEMBERS, (message) => process.stderr.write(`${message}\n`));
    opened.then(
      (ports) => {
        ports.serve(source);
        subchannel.send({ ports: ports.numbers } satisfies TabPorts);
      },
      (error: Error) => subchannel.end(error.message), // a socket throws nothing else
    );
    return {
      onMessage(message) {
        const update = message as TabUpdate; // checked below
        if ('state' in update ? !isMember(update.member) || !STATES.includes(update.state) : !isCluster(update.cluster))
          throw new TypeError('malformed member state');
        if ('state' in update) return source.setState(update.member, update.state);
        source = openSource(page, update.cluster);
        const next = source;
        void opened.then((ports) => ports.serve(next)).catch(() => undefined); // the subchannel has ended with the reason
      },
      onEnd: () => void opened.then((ports) => ports.close()).catch(() => undefined), // there are none to close
    };
  };
}

const STATES: readonly TabMemberState[] = ['up', 'paused', 'down'];

function isMember(ordinal: number): boolean {
  return Number.isInteger(ordinal) && ordinal >= 1 && ordinal <= MAX_MEMBERS;
}

function isCluster(states: readonly TabMemberState[]): boolean {
  return Array.isArray(states) && states.length <= MAX_MEMBERS && states.every((state) => STATES.includes(state));
}

interface TabSource extends MemberSource {
  setState(member: number, state: TabMemberState): void;
}

function openSource(page: Channel, cluster: readonly TabMemberState[]): TabSource {
  const states = [...cluster];
  let listener: ((ordinal: number, state: TabMemberState) => void) | undefined;
  return {
    connect() {
      const { target, end } = openRemoteTarget(page, EXTERNAL_CLIENT, undefined);
      return { target, close: end };
    },
    onMember(callback) {
      listener = callback;
      for (const [i, state] of states.entries()) callback(i + 1, state);
    },
    setState(member, state) {
      states[member - 1] = state;
      listener?.(member, state);
    },
  };
}
