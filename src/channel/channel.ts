/**
 * What the page and the local server behind it say to each other: any number of lines over one socket. A line leads to a service, which is
 * a name that one of the ends offers; both ends may offer some. Whoever opens a line greets the service, then both send messages until one of
 * them ends it. A new service therefore changes nothing here:
 *
 *     // The server (`offer` in `src/cli/etcdscope.ts`) hears of each page that connects, and may load what it offers:
 *     page.offer('echo', echo);
 *
 *     const echo: Service = (greeting, line) => {
 *       line.send(greeting);
 *       return { take: (message) => line.send(message), ended: () => undefined };
 *     };
 *
 *     // On the page, in a part that is loaded when somebody wants it. Undefined: no local server is behind this page.
 *     const { reachLocal } = await loadLocal(); // of src/workers
 *     const channel = await reachLocal();
 *     const line = channel?.open('echo', 'hello', { take: (message) => …, ended: (why) => … });
 *
 * Messages are JSON, and come in order. Byte strings (`src/base/bytes.ts`) are texts like any others; what is undefined is left out, and in a
 * list it becomes null. Each line has its own pace: {@link Line.send} says when the other end is behind, and a service with much to send then waits
 * until {@link Hearing.caughtUp}. So a page that reads slowly, or not at all, has little waiting for it, and no other page notices.
 *
 * Only a page that this server has served itself gets that far (`src/cli/page/guard.ts`): a service may take what it hears for its user's wish.
 */
export interface Channel {
  /** From now on the other end may open lines to it. */
  offer(name: string, service: Service): void;
  /** Opens a line. @param greeting the first thing that the service hears */
  open(service: string, greeting: unknown, hears: Hearing): Line;
  /** Ends everything. */
  close(): void;
}

/** Serves one line. What it hears was written by our own other end, in the same release: its types are what the two agree on. */
export type Service = (greeting: unknown, line: Line) => Hearing;

export interface Line {
  /** Does nothing once the line has ended. @returns false: the other end is behind, and more had better wait */
  send(message: unknown): boolean;
  /** @param why a word that the other end understands; left out: all is well */
  end(why?: string): void;
}

export interface Hearing {
  take(message: unknown): void;
  /** The other end was behind, and is so no more. */
  caughtUp?(): void;
  /**
   * The other end has ended it, or is gone; not called where this end did. Then nothing more comes.
   *
   * @param why {@link LOST}, {@link UNKNOWN}, or a word of the service's own; undefined: all is well
   */
  ended(why: string | undefined): void;
}

/** The socket has closed: the page was left, or the server has stopped. */
export const LOST = 'lost';
/** Nobody offers such a service. */
export const UNKNOWN = 'unknown';

/**
 * The page asks for this path, below its own, to find its server. The number changes with what the two say to each other: a page that the browser
 * has kept from another release finds none.
 */
export const CHANNEL_PATH = 'channel/2';

/** A channel with the socket's side of it. */
export interface ChannelEnd extends Channel {
  /** A text has come. Whoever sends another than ours is hung up on. */
  receive(text: string): void;
  /** The socket has closed. */
  lose(): void;
}

/** What travels. `line` is its number, odd where the page has opened it. */
type Frame =
  | { readonly line: number; readonly open: string; readonly greeting: unknown }
  | { readonly line: number; readonly message: unknown }
  /** So many characters of messages have been taken since the last time. */
  | { readonly line: number; readonly taken: number }
  | { readonly line: number; readonly end: string | null };

/** Characters that may be on their way, or wait, on one line before its other end is behind; and after how many it says that it has taken them. */
const MOST_AHEAD = 4_000_000;
const TELL_AFTER = 500_000;

interface OpenLine {
  hears: Hearing;
  /** Characters that were sent, and not taken as far as this end knows. */
  ahead: number;
  isBehind: boolean;
  /** Characters that were taken here, and of which the other end has not been told. */
  taken: number;
}

/** @param end the page counts its lines 1, 3, 5, …, the server 2, 4, 6, … */
export function createChannel(end: 'page' | 'server', socket: { send(text: string): void; close(): void }): ChannelEnd {
  const services = new Map<string, Service>();
  const lines = new Map<number, OpenLine>();
  let next = end === 'page' ? 1 : 2;
  let isLost = false;

  /** @returns its length */
  const send = (frame: Frame): number => {
    if (isLost) return 0;
    const text = JSON.stringify(frame);
    socket.send(text);
    return text.length;
  };

  const begin = (line: number, hears: Hearing): OpenLine => {
    const open = { hears, ahead: 0, isBehind: false, taken: 0 };
    lines.set(line, open);
    return open;
  };

  const lineOf = (line: number): Line => ({
    send(message) {
      const open = lines.get(line);
      if (open === undefined) return true;
      open.ahead += send({ line, message });
      open.isBehind ||= open.ahead > MOST_AHEAD;
      return !open.isBehind;
    },
    end(why) {
      if (lines.delete(line)) send({ line, end: why ?? null });
    },
  });

  function answer(line: number, name: string, greeting: unknown): void {
    const service = services.get(name);
    if (service === undefined) {
      send({ line, end: UNKNOWN });
      return;
    }
    // It may speak, and end the line, before it says who hears.
    const open = begin(line, { take() {}, ended() {} });
    open.hears = service(greeting, lineOf(line));
  }

  function take(line: number, message: unknown, length: number): void {
    const open = lines.get(line);
    if (open === undefined) return; // what was on its way when this end hung up is for nobody
    open.hears.take(message);
    open.taken += length;
    if (open.taken < TELL_AFTER || !lines.has(line)) return;
    send({ line, taken: open.taken });
    open.taken = 0;
  }

  function catchUp(line: number, taken: number): void {
    const open = lines.get(line);
    if (open === undefined) return;
    open.ahead -= taken;
    if (!open.isBehind || open.ahead > MOST_AHEAD / 2) return;
    open.isBehind = false;
    open.hears.caughtUp?.();
  }

  function lose(): void {
    if (isLost) return;
    isLost = true;
    const left = [...lines.values()];
    lines.clear();
    for (const { hears } of left) hears.ended(LOST);
  }

  function close(): void {
    socket.close();
    lose();
  }

  return {
    offer: (name, service) => void services.set(name, service),
    open(service, greeting, hears) {
      const line = next;
      next += 2;
      if (isLost) hears.ended(LOST);
      else begin(line, hears);
      send({ line, open: service, greeting });
      return lineOf(line);
    },
    close,
    receive(text) {
      if (isLost) return;
      const frame = read(text);
      if (frame === undefined || ('open' in frame && lines.has(frame.line))) return close();
      const { line } = frame;
      if ('open' in frame) answer(line, frame.open, frame.greeting);
      else if ('end' in frame) {
        const open = lines.get(line);
        lines.delete(line);
        open?.hears.ended(frame.end ?? undefined);
      } else if ('taken' in frame) catchUp(line, frame.taken);
      else take(line, frame.message, text.length);
    },
    lose,
  };
}

/** undefined: the text is not a JSON object with a line number. */
function read(text: string): Frame | undefined {
  try {
    const frame: Frame | null = JSON.parse(text);
    return Number.isInteger(frame?.line) ? (frame ?? undefined) : undefined;
  } catch {
    return undefined;
  }
}
