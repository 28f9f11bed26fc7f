/** Connects two channel ends in memory, without a socket. */
import { type Channel, type ChannelEnd, createChannel } from '../../src/channel/index.ts';

/** @returns the page's end and the server's */
export function connectEnds(): readonly [Channel, Channel] {
  const ends: ChannelEnd[] = [];
  const socketTo = (other: number) => ({
    send: (text: string) => queueMicrotask(() => ends[other]?.receive(text)),
    close: () => queueMicrotask(() => ends[other]?.onSocketClose()),
  });
  const page = createChannel('page', socketTo(1));
  const server = createChannel('server', socketTo(0));
  ends.push(page, server);
  return [page, server];
}
