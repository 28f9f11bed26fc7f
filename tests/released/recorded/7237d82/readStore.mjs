// Starts `serve --keep FILE` as a test of a user would, prints the store at two revisions and its leases, and ends it by closing its input.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

const serve = spawn('npm', ['run', '-s', 'serve', '--', '--port', '0', '--keep', process.argv[2]], { stdio: ['pipe', 'pipe', 'inherit'] });
const [line] = await once(createInterface({ input: serve.stdout }), 'line');
const post = async (method, body) => {
  const response = await fetch(`http://${/127\.0\.0\.1:\d+/.exec(line)[0]}/v3/${method}`, { method: 'POST', body: JSON.stringify(body) });
  const { header, ...rest } = await response.json();
  console.log(method, header.revision, JSON.stringify(rest));
};
await post('kv/range', { key: 'AA==', range_end: 'AA==' });
await post('kv/range', { key: 'AA==', range_end: 'AA==', revision: 4 });
await post('lease/leases', {});
serve.stdin.end();
