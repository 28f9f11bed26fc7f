/**
 * The cluster in somebody's tab behind the members' ports. The page says who is there; each connection from outside is a client of its run. When
 * the page is gone, or closes them, the ports are closed: whoever asks then is refused.
 */
import {
  type Channel,
  type MemberState,
  openTarget,
  type Service,
  type TabGreeting,
  type TabNews,
  type TabPorts,
  VISITOR,
} from '../../channel/index.ts';
import { MAX_MEMBERS } from '../../sim/index.ts';
import { LAST_PORT, openPorts, portsFrom } from './ports.ts';
import type { MemberSource } from './source.ts';

/** @param page whose cluster it is @param first port of the first member, where the page has had none; 0: any */
export function tabPorts(page: Channel, first: number): Service {
  return (greeting, line) => {
    const { ports: before, cluster } = greeting as TabGreeting; // checked below
    if (!isCluster(cluster) || !before.every((port) => Number.isInteger(port) && port >= 0 && port <= LAST_PORT))
      throw new TypeError('malformed list of members or ports');
    const wanted = before.length > 0 ? before : portsFrom(first, cluster.length);
    let source = openSource(page, cluster);
    const opened = openPorts(wanted, cluster.length, MAX_MEMBERS, (message) => process.stderr.write(`${message}\n`));
    opened.then(
      (ports) => {
        ports.serve(source);
        line.send({ ports: ports.numbers } satisfies TabPorts);
      },
      (error: Error) => line.end(error.message), // a socket throws nothing else
    );
    return {
      take(message) {
        const news = message as TabNews; // checked below
        if ('state' in news ? !isMember(news.member) || !STATES.includes(news.state) : !isCluster(news.cluster))
          throw new TypeError('malformed member state');
        if ('state' in news) return source.tell(news.member, news.state);
        source = openSource(page, news.cluster);
        const next = source;
        void opened.then((ports) => ports.serve(next)).catch(() => undefined); // the line has ended with the reason
      },
      ended: () => void opened.then((ports) => ports.close()).catch(() => undefined), // there are none to close
    };
  };
}

const STATES: readonly MemberState[] = ['up', 'paused', 'down'];

function isMember(ordinal: number): boolean {
  return Number.isInteger(ordinal) && ordinal >= 1 && ordinal <= MAX_MEMBERS;
}

function isCluster(states: readonly MemberState[]): boolean {
  return Array.isArray(states) && states.length <= MAX_MEMBERS && states.every((state) => STATES.includes(state));
}

interface TabSource extends MemberSource {
  tell(member: number, state: MemberState): void;
}

function openSource(page: Channel, cluster: readonly MemberState[]): TabSource {
  const states = [...cluster];
  let hears: ((ordinal: number, state: MemberState) => void) | undefined;
  return {
    connect() {
      const { target, end } = openTarget(page, VISITOR, undefined);
      return { target, leave: end };
    },
    onMember(hear) {
      hears = hear;
      for (const [i, state] of states.entries()) hear(i + 1, state);
    },
    tell(member, state) {
      states[member - 1] = state;
      hears?.(member, state);
    },
  };
}
