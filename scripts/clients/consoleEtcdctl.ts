/**
 * Runs the console's etcdctl as a process over real sockets, so that the session recorder can use it in place of the real etcdctl.
 *
 *     REACH=HOST:PORT,… etcdctl …      connects only to these addresses, whatever the arguments or environment say
 */

import { createGrpcConnection, type GrpcConnection } from '../../src/cli/live/grpcConnection.ts';
import { createRealTarget } from '../../src/cli/live/realClusterTarget.ts';
import { etcdctl, runProgram } from '../../src/console/index.ts';

const allowed = (process.env.REACH ?? '').split(',').filter((endpoint) => endpoint !== '');
if (allowed.length === 0) {
  console.error('set REACH to the allowed endpoints');
  process.exit(2);
}
const connections = new Map<string, GrpcConnection>();
const target = createRealTarget((endpoint) => {
  const bare = endpoint.replace(/^http:\/\//, '').replace('localhost', '127.0.0.1');
  if (!allowed.includes(bare)) return undefined;
  const connection = connections.get(bare) ?? createGrpcConnection(bare, undefined);
  connections.set(bare, connection);
  return connection;
});
const env = Object.fromEntries(
  Object.entries(process.env).flatMap(([name, value]) => (value === undefined ? [] : [[name, value]])),
);
const args = process.argv.slice(2).map((word) => Buffer.from(word).toString());
const program = etcdctl(args, { env, endpoints: ['127.0.0.1:2379'], isPiped: true });
const running = runProgram(program, target, {
  stdout: (data) => process.stdout.write(Buffer.from(data, 'latin1')),
  stderr: (data) => process.stderr.write(Buffer.from(data, 'latin1')),
  hint: () => undefined,
  exited({ code, signal }) {
    const end = () => (signal === undefined ? process.exit(code) : process.kill(process.pid, signal));
    process.removeAllListeners('SIGINT');
    process.stdout.write('', () => process.stderr.write('', end));
  },
});
process.on('SIGINT', () => running.interrupt());
process.stdin.on('data', (part: Buffer) => running.write(part.toString('latin1')));
process.stdin.on('end', () => running.closeInput());
