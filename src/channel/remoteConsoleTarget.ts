/**
 * Proxies a `ConsoleTarget` over a subchannel: programs run at one end, and their calls execute at the other. Real clients reach
 * the cluster in a tab this way, and the live page reaches a real etcd.
 */
import type { ConsoleTarget, RetryWarning, StreamEvent, TargetCall, TargetHandle, TargetStream } from '../console/index.ts';
import type { Channel, Subchannel, SubchannelHandler } from './multiplexer.ts';

type Outcome = Parameters<Parameters<ConsoleTarget['request']>[1]>[0];

type RequestBody =
  | { readonly ask: 'request'; readonly call: TargetCall }
  | { readonly ask: 'stream'; readonly stream: TargetStream }
  | { readonly ask: 'sleep'; readonly duration: number }
  | { readonly ask: 'cancel' };
type ResponseBody =
  | { readonly is: 'reply'; readonly outcome: Outcome }
  | { readonly is: 'event'; readonly event: StreamEvent }
  | { readonly is: 'failed'; readonly failed: RetryWarning }
  | { readonly is: 'woken' };

/** Responses carry the id of their request. */
type ProxyRequest = RequestBody & { readonly id: number };
/** `now`: the target's time when the response was sent. */
type ProxyResponse = ResponseBody & { readonly id: number; readonly now: number };

const CONNECTION_LOST = { code: 'connectionLost' } as const;
const CONNECTION_REFUSED = { code: 'connectionRefused' } as const;

/** Serves a subchannel with a target. Open calls are paused on backpressure, and cancelled when the subchannel ends. */
export function serveTarget(target: ConsoleTarget, subchannel: Subchannel): SubchannelHandler {
  const open = new Map<number, TargetHandle>();
  let hasBackpressure = false;

  function hold(isHeld: boolean): void {
    hasBackpressure = isHeld;
    for (const handle of open.values()) handle.hold?.(isHeld);
  }

  /** @param begin starts the call; it may send the last response before it returns */
  function start(id: number, begin: (respond: (response: ResponseBody, isLast: boolean) => void) => TargetHandle): void {
    let isFinished = false;
    const handle = begin((response, isLast) => {
      isFinished ||= isLast;
      if (isLast) open.delete(id);
      if (!subchannel.send({ ...response, id, now: target.now() } satisfies ProxyResponse)) hold(true);
    });
    if (isFinished) return;
    open.set(id, handle);
    if (hasBackpressure) handle.hold?.(true);
  }

  return {
    onMessage(message) {
      const request = message as ProxyRequest; // openRemoteTarget sends nothing else
      const { id } = request;
      switch (request.ask) {
        case 'request':
          return start(id, (respond) =>
            target.request(
              withLocalWatchIds(request.call, open),
              (outcome) => respond({ is: 'reply', outcome }, true),
              (failed) => respond({ is: 'failed', failed }, false),
            ),
          );
        case 'stream':
          return start(id, (respond) =>
            target.openStream(
              request.stream,
              (event) => respond({ is: 'event', event }, event.type === 'end'),
              (failed) => respond({ is: 'failed', failed }, false),
            ),
          );
        case 'sleep':
          return start(id, (respond) => target.sleep(request.duration, () => respond({ is: 'woken' }, true)));
        case 'cancel':
          open.get(id)?.cancel();
          open.delete(id);
      }
    },
    onDrain: () => hold(false),
    onEnd() {
      for (const handle of open.values()) handle.cancel();
      open.clear();
    },
  };
}

/** Translates the watch ids in a progress request to this end's ids. */
function withLocalWatchIds(call: TargetCall, open: ReadonlyMap<number, TargetHandle>): TargetCall {
  const { request } = call;
  if (request.type !== 'watchProgress') return call;
  return { ...call, request: { ...request, watches: request.watches.flatMap((id) => open.get(id)?.id ?? []) } };
}

/** A call that awaits responses. */
interface PendingCall {
  onResponse(response: ProxyResponse): void;
  /** The subchannel has ended; no response will come. */
  onLost(): void;
}

export interface RemoteTarget {
  readonly target: ConsoleTarget;
  /** Ends the subchannel, which cancels its open calls. */
  end(): void;
}

/**
 * Returns a proxy for the target that the other end serves. Once that end is gone, open calls fail with `connectionLost`, and new
 * ones with `connectionRefused`.
 */
export function openRemoteTarget(channel: Channel, service: string, greeting: unknown): RemoteTarget {
  const pending = new Map<number, PendingCall>();
  let ids = 0;
  let now = 0;
  let isClosed = false;
  const subchannel = channel.open(service, greeting, {
    onMessage(message) {
      const response = message as ProxyResponse; // serveTarget sends nothing else
      now = response.now;
      const pendingCall = pending.get(response.id);
      const isLast = response.is === 'event' ? response.event.type === 'end' : response.is !== 'failed';
      if (isLast) pending.delete(response.id);
      pendingCall?.onResponse(response);
    },
    onEnd() {
      isClosed = true;
      const remaining = [...pending.values()];
      pending.clear();
      for (const pendingCall of remaining) pendingCall.onLost();
    },
  });

  function send(request: RequestBody, pendingCall: PendingCall): TargetHandle {
    const id = ++ids;
    pending.set(id, pendingCall);
    subchannel.send({ ...request, id } satisfies ProxyRequest);
    return {
      id,
      cancel() {
        if (pending.delete(id)) subchannel.send({ id, ask: 'cancel' } satisfies ProxyRequest);
      },
    };
  }

  return {
    target: {
      now: () => now,
      request(call, onReply, onFailed) {
        if (isClosed) return settleNow(() => onReply({ ok: false, error: CONNECTION_REFUSED }));
        return send(
          { ask: 'request', call },
          {
            onResponse(response) {
              if (response.is === 'reply') onReply(response.outcome);
              else if (response.is === 'failed') onFailed?.(response.failed);
            },
            onLost: () => onReply({ ok: false, error: CONNECTION_LOST }),
          },
        );
      },
      openStream(stream, onEvent, onFailed) {
        if (isClosed) return settleNow(() => onEvent({ type: 'end', error: CONNECTION_REFUSED }));
        return send(
          { ask: 'stream', stream },
          {
            onResponse(response) {
              if (response.is === 'event') onEvent(response.event);
              else if (response.is === 'failed') onFailed?.(response.failed);
            },
            onLost: () => onEvent({ type: 'end', error: CONNECTION_LOST }),
          },
        );
      },
      sleep(duration, onDone) {
        // Wakes at once; the program's next call reports the lost connection.
        if (isClosed) return settleNow(onDone);
        return send({ ask: 'sleep', duration }, { onResponse: onDone, onLost: onDone });
      },
    },
    end: () => subchannel.end(),
  };
}

function settleNow(callback: () => void): TargetHandle {
  callback();
  return { id: undefined, cancel() {} };
}
