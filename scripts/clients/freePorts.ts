/** Chooses the ports of the servers that the client tests start. */
import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';

/** Finds `count` consecutive free ports on the loopback interface, and returns the first. */
export async function freePorts(count: number): Promise<number> {
  for (;;) {
    const held: Server[] = [];
    const hold = async (port: number) => {
      const server = createServer().listen(port, '127.0.0.1');
      held.push(server);
      await once(server, 'listening');
      return (server.address() as AddressInfo).port; // it listens on a port
    };
    try {
      const first = await hold(0);
      for (let next = first + 1; next < first + count; next++) await hold(next);
      return first;
    } catch {
      // One of the ports is taken: try another range.
    } finally {
      for (const server of held) server.close();
    }
  }
}
