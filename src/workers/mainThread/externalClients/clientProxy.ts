/**
 * The console target for one external connection. It queues requests while the run accepts no actions, which the client cannot see,
 * and translates between local ports and simulated addresses.
 */
import type { ConsoleTarget, TargetHandle } from '../../../console/index.ts';
import { addressOf, MAX_MEMBERS, type Scenario } from '../../../sim/index.ts';

type Outcome = Parameters<Parameters<ConsoleTarget['request']>[1]>[0];

export interface ClientProxy {
  readonly target: ConsoleTarget;
  /** Number of requests without a response. Watch streams do not count. */
  pendingCount(): number;
  /** Sends the queued requests if the run accepts actions. */
  flush(): void;
}

/**
 * @param client the simulated client
 * @param ports the members' local ports, by ordinal - 1
 * @param isOpen whether the run accepts actions now
 * @param onChange called when a request starts or ends
 */
export function createClientProxy(
  client: ConsoleTarget,
  scenario: Scenario,
  ports: readonly number[],
  isOpen: () => boolean,
  onChange: () => void,
): ClientProxy {
  const addresses = createAddressMap(scenario, ports);
  const pending = new Set<object>();
  const queued = new Set<() => void>();

  function whenOpen(begin: () => TargetHandle): TargetHandle {
    if (isOpen()) return begin();
    let handle: TargetHandle | undefined;
    const start = () => {
      handle = begin();
    };
    queued.add(start);
    return {
      get id() {
        return handle?.id;
      },
      cancel() {
        queued.delete(start);
        handle?.cancel();
      },
    };
  }

  return {
    target: {
      now: client.now,
      request(call, onReply, onFailed) {
        const token = {};
        const settle = () => {
          pending.delete(token);
          onChange();
        };
        pending.add(token);
        const handle = whenOpen(() =>
          client.request(
            { ...call, endpoints: call.endpoints.map(addresses.toSimulatedEndpoint) },
            (outcome) => {
              settle();
              onReply(addresses.toLocalOutcome(outcome));
            },
            onFailed,
          ),
        );
        onChange();
        return {
          get id() {
            return handle.id;
          },
          cancel() {
            settle();
            handle.cancel();
          },
        };
      },
      openStream: (stream, onEvent, onFailed) =>
        whenOpen(() =>
          client.openStream({ ...stream, endpoints: stream.endpoints.map(addresses.toSimulatedEndpoint) }, onEvent, onFailed),
        ),
      sleep: client.sleep,
    },
    pendingCount: () => pending.size,
    flush() {
      for (const start of [...queued]) if (isOpen() && queued.delete(start)) start();
    },
  };
}

/** Maps between the members' simulated addresses and their ports on this machine. */
function createAddressMap(scenario: Scenario, ports: readonly number[]) {
  const byPort = new Map<string, string>();
  const byUrl = new Map<string, string>();
  for (let ordinal = 1; ordinal <= MAX_MEMBERS; ordinal++) {
    const { name, clientUrls } = addressOf(scenario, ordinal);
    const localEndpoint = `127.0.0.1:${ports[ordinal - 1]}`;
    byPort.set(localEndpoint, `${name}:2379`);
    for (const url of clientUrls) byUrl.set(url, `http://${localEndpoint}`);
  }
  const withLocalUrls = <T extends { readonly clientUrls: readonly string[] }>(member: T): T => ({
    ...member,
    clientUrls: member.clientUrls.map((url) => byUrl.get(url) ?? url),
  });
  return {
    toSimulatedEndpoint: (endpoint: string) => byPort.get(endpoint) ?? endpoint,
    /** Rewrites the client URLs in a member list to the local ports. */
    toLocalOutcome(outcome: Outcome): Outcome {
      if (!outcome.ok || !('members' in outcome.response)) return outcome;
      const { response } = outcome;
      const members = response.members.map(withLocalUrls);
      return 'member' in response
        ? { ok: true, response: { ...response, members, member: withLocalUrls(response.member) } }
        : { ok: true, response: { ...response, members } };
    },
  };
}
