/** The member worker: runs one host and serves requests from the bus. It knows only its own config and disk. */
import { unpack } from '../../base/index.ts';
import { bootHost, ETCD_RULES, type Host, type HostConfig, hostDigest, hostOf, runHost, type StoredHost } from '../../sim/index.ts';
import { readCheckpoint } from '../shared/checkpoint.ts';
import type { MemberAnswer, MemberOrder, SentHostConfig } from '../shared/protocol.ts';
import { refuseTime, show } from '../shared/validateMessages.ts';

/**
 * @param respond posts a response to the bus
 * @returns the handler of incoming requests
 */
export function startMember(respond: (message: MemberAnswer) => void): (message: unknown) => void {
  let host: Host | undefined;

  function handle(request: MemberOrder): MemberAnswer {
    const { number } = request;
    switch (request.type) {
      case 'boot': {
        const boot = bootHost(withRules(request.config), request.records, request.at);
        host = boot.host;
        return { type: 'result', number, result: boot.result };
      }
      case 'goOn':
        host = hostOf(readCheckpoint(request.from).host(request.member));
        return { type: 'ready', number };
      case 'takeOver':
        host = hostOf(unpack(request.host)(0) as StoredHost); // the bus packed a stored host
        return { type: 'ready', number };
      case 'run': {
        if (host === undefined) return { type: 'refused', number, reason: 'a member is run before it has booted' };
        const problem = refuseTime(request.until, host.nextTick);
        if (problem !== undefined) return { type: 'refused', number, reason: problem };
        return { type: 'result', number, result: runHost(host, request.until, request.deliveries) };
      }
      case 'digest':
        return { type: 'digest', number, digest: host === undefined ? '' : hostDigest(host) };
      default:
        return { type: 'refused', number, reason: `unknown order ${show(request)}` };
    }
  }

  return (message) => {
    const number = numberOf(message);
    if (number === undefined) return respond({ type: 'refused', number: 0, reason: `an order has a number, not ${show(message)}` });
    try {
      respond(handle(message as MemberOrder)); // only the bus posts to this worker
    } catch (error) {
      // A member's own exceptions are part of its result. This one means a malformed request, and the bus still awaits a response.
      respond({ type: 'refused', number, reason: error instanceof Error ? (error.stack ?? error.message) : show(error) });
    }
  };
}

function numberOf(message: unknown): number | undefined {
  const number = typeof message === 'object' && message !== null && 'number' in message ? message.number : undefined;
  return typeof number === 'number' ? number : undefined;
}

function withRules(config: SentHostConfig): HostConfig {
  return { ...config, member: { ...config.member, raftRules: ETCD_RULES.raft, serverRules: ETCD_RULES.server } };
}
