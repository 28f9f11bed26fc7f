/**
 * Multiplexes subchannels over one socket between the page and its local server. Either end offers named services; the other opens
 * a subchannel to one with an initial message, and both exchange messages until one ends it. A new service needs no change here:
 *
 *     // On the server, for each page that connects (`offer` in `src/cli/etcdscope.ts`):
 *     const echo: Service = (greeting, subchannel) => {
 *       subchannel.send(greeting);
 *       return { onMessage: (message) => subchannel.send(message), onEnd: () => undefined };
 *     };
 *     page.offer('echo', echo);
 *
 *     // On the page. The channel is undefined if no local server serves this page.
 *     const { connectLocalServer } = await loadLocalServer(); // from src/workers
 *     const channel = await connectLocalServer();
 *     const subchannel = channel?.open('echo', 'hello', { onMessage: (message) => …, onEnd: (reason) => … });
 *
 * Messages are JSON and arrive in order. Byte strings (`src/base/bytes.ts`) are ordinary strings; undefined fields are dropped, and
 * become null in arrays. Flow control is per subchannel: when {@link Subchannel.send} returns false, a service waits for {@link
 * SubchannelHandler.onDrain}. So a slow page buffers little, and does not affect other pages.
 *
 * Only a page that this server served can connect (`src/cli/page/originCheck.ts`), so a service may treat requests as the user's
 * own.
 */
export interface Channel {
  /** Registers a service, to which the other end may open subchannels. */
  offer(name: string, service: Service): void;
  /** Opens a subchannel to a service of the other end. @param greeting the initial message */
  open(service: string, greeting: unknown, handler: SubchannelHandler): Subchannel;
  /** Closes the socket and ends all subchannels. */
  close(): void;
}

/** Handles one subchannel. The other end is the same release, so both agree on the message types. */
export type Service = (greeting: unknown, id: Subchannel) => SubchannelHandler;

export interface Subchannel {
  /**
   * Does nothing after the subchannel has ended.
   * @returns false on backpressure: wait for `onDrain` before sending more
   */
  send(message: unknown): boolean;
  /** @param reason a string that the other end understands; omitted: a normal end */
  end(reason?: string): void;
}

export interface SubchannelHandler {
  onMessage(message: unknown): void;
  /** The backpressure has ended. */
  onDrain?(): void;
  /**
   * The other end has ended the subchannel or disconnected; not called if this end ended it. No message follows.
   *
   * @param reason {@link LOST}, {@link UNKNOWN}, or a service's own string; undefined: a normal end
   */
  onEnd(reason: string | undefined): void;
}

/** The socket has closed: the page was left, or the server has stopped. */
export const LOST = 'lost';
/** The other end offers no such service. */
export const UNKNOWN = 'unknown';

/**
 * The channel's URL, relative to the page. The number is the protocol version: a cached page of another version finds no server.
 */
export const CHANNEL_PATH = 'channel/2';

/** A channel, plus the methods that its socket calls. */
export interface ChannelEnd extends Channel {
  /** Handles a received text message. A malformed one closes the channel. */
  receive(text: string): void;
  /** The socket has closed. */
  onSocketClose(): void;
}

/** The wire format. `line` is the subchannel's id, odd if the page opened it. */
type Frame =
  | { readonly line: number; readonly open: string; readonly greeting: unknown }
  | { readonly line: number; readonly message: unknown }
  /** Acknowledges this many characters of messages since the previous acknowledgement. */
  | { readonly line: number; readonly taken: number }
  | { readonly line: number; readonly end: string | null };

/**
 * Flow control, in characters: the unacknowledged amount above which `send` reports backpressure, and the acknowledgement interval.
 */
const MAX_UNACKED = 4_000_000;
const ACK_AFTER = 500_000;

interface SubchannelState {
  handler: SubchannelHandler;
  /** Characters sent and not yet acknowledged. */
  unacked: number;
  hasBackpressure: boolean;
  /** Characters received and not yet acknowledged. */
  receivedSinceAck: number;
}

/** @param end the page numbers its subchannels 1, 3, 5, …, the server 2, 4, 6, … */
export function createChannel(end: 'page' | 'server', socket: { send(text: string): void; close(): void }): ChannelEnd {
  const services = new Map<string, Service>();
  const subchannels = new Map<number, SubchannelState>();
  let next = end === 'page' ? 1 : 2;
  let isLost = false;

  /** @returns the length of the sent text */
  const send = (frame: Frame): number => {
    if (isLost) return 0;
    const text = JSON.stringify(frame);
    socket.send(text);
    return text.length;
  };

  const register = (id: number, handler: SubchannelHandler): SubchannelState => {
    const open = { handler, unacked: 0, hasBackpressure: false, receivedSinceAck: 0 };
    subchannels.set(id, open);
    return open;
  };

  const subchannelOf = (id: number): Subchannel => ({
    send(message) {
      const open = subchannels.get(id);
      if (open === undefined) return true;
      open.unacked += send({ line: id, message });
      open.hasBackpressure ||= open.unacked > MAX_UNACKED;
      return !open.hasBackpressure;
    },
    end(reason) {
      if (subchannels.delete(id)) send({ line: id, end: reason ?? null });
    },
  });

  function accept(id: number, name: string, greeting: unknown): void {
    const service = services.get(name);
    if (service === undefined) {
      send({ line: id, end: UNKNOWN });
      return;
    }
    // The service may send, or end the subchannel, before it returns its handler.
    const open = register(id, { onMessage() {}, onEnd() {} });
    open.handler = service(greeting, subchannelOf(id));
  }

  function deliver(id: number, message: unknown, length: number): void {
    const open = subchannels.get(id);
    if (open === undefined) return; // it was in flight when this end closed the subchannel
    open.handler.onMessage(message);
    open.receivedSinceAck += length;
    if (open.receivedSinceAck < ACK_AFTER || !subchannels.has(id)) return;
    send({ line: id, taken: open.receivedSinceAck });
    open.receivedSinceAck = 0;
  }

  function acknowledge(id: number, ackedLength: number): void {
    const open = subchannels.get(id);
    if (open === undefined) return;
    open.unacked -= ackedLength;
    if (!open.hasBackpressure || open.unacked > MAX_UNACKED / 2) return;
    open.hasBackpressure = false;
    open.handler.onDrain?.();
  }

  function failAll(): void {
    if (isLost) return;
    isLost = true;
    const remaining = [...subchannels.values()];
    subchannels.clear();
    for (const { handler } of remaining) handler.onEnd(LOST);
  }

  function close(): void {
    socket.close();
    failAll();
  }

  return {
    offer: (name, service) => void services.set(name, service),
    open(service, greeting, handler) {
      const id = next;
      next += 2;
      if (isLost) handler.onEnd(LOST);
      else register(id, handler);
      send({ line: id, open: service, greeting });
      return subchannelOf(id);
    },
    close,
    receive(text) {
      if (isLost) return;
      const frame = parseFrame(text);
      if (frame === undefined || ('open' in frame && subchannels.has(frame.line))) return close();
      const { line: id } = frame;
      if ('open' in frame) accept(id, frame.open, frame.greeting);
      else if ('end' in frame) {
        const open = subchannels.get(id);
        subchannels.delete(id);
        open?.handler.onEnd(frame.end ?? undefined);
      } else if ('taken' in frame) acknowledge(id, frame.taken);
      else deliver(id, frame.message, text.length);
    },
    onSocketClose: failAll,
  };
}

/** undefined: the text is not a JSON object with a line number. */
function parseFrame(text: string): Frame | undefined {
  try {
    const frame: Frame | null = JSON.parse(text);
    return Number.isInteger(frame?.line) ? (frame ?? undefined) : undefined;
  } catch {
    return undefined;
  }
}
