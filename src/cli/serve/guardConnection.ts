/** Confines an exception to the connection whose request caused it: that connection is closed, and the server keeps running. */
import type { ConsoleTarget } from '../../console/index.ts';
import { maxMessageBytes } from '../../engine/server/index.ts';
import type { ClientSession } from './memberSource.ts';

/** A client session whose target calls back through {@link guard}. */
export interface GuardedConnection extends ClientSession {
  readonly maxMessage: number;
  /** Wraps a callback that handles this connection's input. */
  guard<A extends unknown[]>(callback: (...args: A) => void): (...args: A) => void;
}

export function guardConnection(session: ClientSession, onError: (error: unknown) => void): GuardedConnection {
  const guard: GuardedConnection['guard'] =
    (callback) =>
    (...args) => {
      try {
        callback(...args);
      } catch (error) {
        onError(error);
      }
    };
  const inner = session.target;
  // Responses are encoded inside these callbacks, on the cluster's stack.
  const target: ConsoleTarget = {
    now: () => inner.now(),
    request: (call, onReply, onFailed) => inner.request(call, guard(onReply), onFailed),
    openStream: (stream, onEvent, onFailed) => inner.openStream(stream, guard(onEvent), onFailed),
    sleep: (duration, onDone) => inner.sleep(duration, guard(onDone)),
  };
  return { ...session, target, maxMessage: session.maxMessage ?? maxMessageBytes(undefined), guard };
}
