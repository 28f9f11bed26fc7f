/** Opens the page's WebSocket channel (`src/channel/multiplexer.ts`) to the local server that served it, if there is one. */
import { CHANNEL_PATH, type Channel, createChannel } from '../../channel/index.ts';

/** The socket's URL, including its access key. */
let socketUrl: Promise<string | undefined> | undefined;
let connection: Promise<Channel | undefined> | undefined;

/** The page's single channel, opened on first use and reopened after it is lost. Undefined if the connection fails. */
export function connectLocalServer(): Promise<Channel | undefined> {
  connection ??= findSocketUrl().then(async (address) => {
    const channel = address === undefined ? undefined : await connect(address);
    // A failure is not cached, so the next call retries.
    if (channel === undefined) connection = undefined;
    return channel;
  });
  return connection;
}

function findSocketUrl(): Promise<string | undefined> {
  socketUrl ??= requestSocketUrl(new URL(CHANNEL_PATH, document.baseURI)).catch(() => {
    socketUrl = undefined;
    return undefined;
  });
  return socketUrl;
}

/** Any other server rejects this request or returns no key. */
async function requestSocketUrl(address: URL): Promise<string | undefined> {
  const response = await fetch(address, { method: 'POST' });
  const { key } = (await response.json()) as { readonly key?: string }; // the shape of our own server's response
  return key === undefined ? undefined : `${address.href.replace(/^http/, 'ws')}?key=${key}`;
}

function connect(address: string): Promise<Channel | undefined> {
  return new Promise((resolve) => {
    const socket = new WebSocket(address);
    const channel = createChannel('page', socket);
    socket.onopen = () => resolve(channel);
    socket.onmessage = ({ data }) => channel.receive(String(data));
    socket.onclose = () => {
      // The server may have restarted with a different key.
      socketUrl = undefined;
      connection = undefined;
      channel.onSocketClose();
      resolve(undefined);
    };
  });
}
