/** The member worker: runs one host and serves requests from the bus. It knows only its own config and disk. */
import { unpack } from '../../base/index.ts';
import { bootHost, deserializeHost, type Host, hostDigest, runHost, type SerializedHost, withRules } from '../../sim/index.ts';
import { readCheckpoint } from '../shared/checkpoint.ts';
import type { MemberRequest, MemberResponse } from '../shared/protocol.ts';
import { formatValue, validateTime } from '../shared/validateMessages.ts';

/**
 * @param respond posts a response to the bus
 * @returns the handler of incoming requests
 */
export function startMember(respond: (message: MemberResponse) => void): (message: unknown) => void {
  let host: Host | undefined;

  function handle(request: MemberRequest): MemberResponse {
    const { number } = request;
    switch (request.type) {
      case 'boot': {
        const { config, records, at } = request;
        const boot = bootHost({ ...config, member: withRules(config.member, config.unsafe) }, records, at);
        host = boot.host;
        return { type: 'result', number, result: boot.result };
      }
      case 'resume':
        host = deserializeHost(readCheckpoint(request.from).host(request.member));
        return { type: 'ready', number };
      case 'takeOver':
        host = deserializeHost(unpack(request.host)(0) as SerializedHost); // the bus packed a stored host
        return { type: 'ready', number };
      case 'run': {
        if (host === undefined) return { type: 'refused', number, reason: 'the member has not booted' };
        const problem = validateTime(request.until);
        if (problem !== undefined) return { type: 'refused', number, reason: problem };
        return { type: 'result', number, result: runHost(host, request.until, request.deliveries) };
      }
      case 'digest':
        return { type: 'digest', number, digest: host === undefined ? '' : hostDigest(host) };
      default:
        return { type: 'refused', number, reason: `unknown request ${formatValue(request)}` };
    }
  }

  return (message) => {
    const number = numberOf(message);
    if (number === undefined)
      return respond({ type: 'refused', number: 0, reason: `the request has no number: ${formatValue(message)}` });
    try {
      respond(handle(message as MemberRequest)); // only the bus posts to this worker
    } catch (error) {
      // A member's own exceptions are part of its result. This one means a malformed request, and the bus still awaits a response.
      respond({ type: 'refused', number, reason: error instanceof Error ? (error.stack ?? error.message) : formatValue(error) });
    }
  };
}

function numberOf(message: unknown): number | undefined {
  const number = typeof message === 'object' && message !== null && 'number' in message ? message.number : undefined;
  return typeof number === 'number' ? number : undefined;
}
