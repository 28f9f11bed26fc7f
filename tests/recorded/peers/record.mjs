/** Plays `cases.json` against real etcd clusters in network namespaces, and writes `recorded.json`. See README.md. */
import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { summarizeLine, summarizeMetrics } from './summarize.mjs';

const [bin, filter = ''] = process.argv.slice(2);
const ORDINALS = [1, 2, 3];
const RECORDED = new URL('recorded.json', import.meta.url);
const cases = JSON.parse(readFileSync(new URL('cases.json', import.meta.url), 'utf8'));
/** Without the proxy variables, which etcd would obey. */
const env = { PATH: process.env.PATH };
/** Addresses reserved for documentation. They exist only within the namespaces, which have no route out. */
const address = (n) => `192.0.2.${n}`;
const peerUrl = (n) => `http://${address(n)}:2380`;
const CLIENT_URL = 'http://127.0.0.1:2379';
const ip = (line) => execFileSync('ip', line.split(' '));

async function play(steps, index) {
  const root = mkdtempSync(join(tmpdir(), 'etcd-peers-'));
  const namespace = (n) => `etcd-peers-${process.pid}-${index}-${n}`;
  const inside = (n, ...command) => ['ip', ['netns', 'exec', namespace(n), ...command]];
  const run = (n, ...command) =>
    new Promise((done) => execFile(...inside(n, ...command), { env }, (error, out, errors) => done({ ok: !error, out, errors })));
  const ctl = (n, ...args) => run(n, resolve(bin, 'etcdctl'), `--endpoints=${CLIENT_URL}`, ...args);
  const get = async (n, path) => (await run(n, 'curl', '-s', '-m', '10', CLIENT_URL + path)).out;
  const nft = (n, rules) => execFileSync(...inside(n, 'nft', rules));
  const [namespaces, children, looks, responses, lines] = [[], [], [], [], []];
  const [processes, names, silent] = [new Map(), new Map(), new Set()];
  let lease;

  /** Namespace 0 has a bridge, and each member's namespace a link to it. */
  function createNetwork() {
    for (const n of [0, ...ORDINALS]) {
      ip(`netns add ${namespace(n)}`);
      namespaces.push(namespace(n));
    }
    ip(`-n ${namespace(0)} link add br0 up type bridge`);
    for (const n of ORDINALS) {
      ip(`-n ${namespace(0)} link add port${n} up master br0 type veth peer name eth0 netns ${namespace(n)}`);
      ip(`-n ${namespace(n)} address add ${address(n)}/24 dev eth0`);
      for (const device of ['lo', 'eth0']) ip(`-n ${namespace(n)} link set ${device} up`);
      nft(n, 'add table ip cut; add chain ip cut input { type filter hook input priority 0; }');
    }
  }

  function start(n, flags) {
    const args = [`--name=n${n}`, `--data-dir=${join(root, `n${n}`)}`, `--initial-cluster=${ORDINALS.map((m) => `n${m}=${peerUrl(m)}`)}`];
    args.push(`--listen-peer-urls=${peerUrl(n)}`, `--initial-advertise-peer-urls=${peerUrl(n)}`);
    args.push(`--listen-client-urls=${CLIENT_URL}`, `--advertise-client-urls=${CLIENT_URL}`);
    const child = spawn(...inside(n, resolve(bin, 'etcd'), ...args, ...flags), { env, stdio: ['ignore', 'ignore', 'pipe'] });
    let rest = '';
    child.stderr.on('data', (data) => {
      const texts = (rest + data).split('\n');
      rest = texts.pop();
      for (const text of texts) if (text.startsWith('{')) lines.push({ n, ...JSON.parse(text) });
    });
    processes.set(n, child);
    children.push(child);
  }

  async function observe(n) {
    if (silent.has(n)) return null;
    const [metrics, health, { out }] = await Promise.all([get(n, '/metrics'), get(n, '/health'), ctl(n, 'endpoint', 'status', '-w', 'fields')]);
    const field = (name) => new RegExp(`"${name}" : (\\d+)`).exec(out)?.[1];
    const leader = field('Leader') && (names.get(BigInt(field('Leader')).toString(16)) ?? 'none');
    return { metrics: summarizeMetrics(metrics, names), health, leader, term: Number(field('RaftTerm')) };
  }

  async function respond(step, n, ...args) {
    const { ok, errors } = await ctl(n, ...args);
    responses.push([`${step} at n${n}`, ok ? 'OK' : errors.trim().split('\n').at(-1)]);
  }

  try {
    createNetwork();
    for (const n of ORDINALS) start(n, []);
    for (const n of ORDINALS) while (!(await ctl(n, 'get', 'a')).ok) await sleep(500);
    const list = (await ctl(1, 'member', 'list')).out.trim().split('\n').map((line) => line.split(', '));
    for (const [id, , name] of list) names.set(id.replace(/^0+/, ''), name);
    for (const n of [2, 3]) await ctl(n, 'move-leader', list.find(([, , name]) => name === 'n1')[0]);
    await sleep(8000);
    const begin = Date.now();
    const seconds = (time) => Math.round((time - begin) / 100) / 10;
    const times = [];
    for (const step of [...steps, 'look']) {
      times.push(seconds(Date.now()));
      const [word, operand, ...rest] = step.split(' ');
      const n = Number(operand);
      const signal = { stop: 'SIGKILL', pause: 'SIGSTOP', resume: 'SIGCONT' }[word];
      if (signal !== undefined) processes.get(n).kill(signal);
      if (word === 'stop' || word === 'pause') silent.add(n);
      if (word === 'start' || word === 'resume') silent.delete(n);
      if (word === 'stop') await once(processes.get(n), 'close');
      else if (word === 'start') start(n, rest);
      else if (word === 'wait') await sleep(n * 1000);
      else if (word === 'look') looks.push(await Promise.all(ORDINALS.map(observe)));
      else if (word === 'heal') for (const m of ORDINALS) nft(m, 'flush chain ip cut input');
      else if (word === 'add') await respond(step, 1, 'member', 'add', 'n4', '--learner', `--peer-urls=${peerUrl(4)}`);
      else if (word === 'put') await respond(step, 1, 'put', 'a', '1');
      else if (word === 'grant') lease = (await ctl(1, 'lease', 'grant', '600')).out.split(' ')[1];
      else if (word === 'keep-alive') for (const m of [1, 2]) await respond(step, m, 'lease', 'keep-alive', '--once', lease);
      else if (word === 'isolate') {
        for (const m of ORDINALS.filter((other) => other !== n)) {
          nft(m, `add rule ip cut input ip saddr ${address(n)} drop`);
          nft(n, `add rule ip cut input ip saddr ${address(m)} drop`);
        }
      } else if (word === 'disk') {
        // Go makes its own system calls, so a preloaded library cannot delay them.
        const delay = ['-e', 'trace=fsync,fdatasync', '-e', 'inject=fsync,fdatasync:delay_enter=600s'];
        const tracer = spawn('strace', ['-f', '-o', '/dev/null', ...delay, '-p', String(processes.get(n).pid)]);
        children.push(tracer);
        await once(tracer.stderr, 'data');
      }
    }
    const logs = ORDINALS.map((n) =>
      lines
        .filter((line) => line.n === n && Date.parse(line.ts) >= begin)
        .map(({ ts, msg, ...fields }) => [seconds(Date.parse(ts)), summarizeLine(msg, fields, names)])
        .filter(([, text]) => text !== undefined),
    );
    return { times, looks, responses, logs };
  } finally {
    for (const child of children) child.kill('SIGKILL');
    await sleep(500);
    for (const name of namespaces) ip(`netns delete ${name}`);
    rmSync(root, { recursive: true, force: true });
  }
}

const selected = Object.keys(cases).filter((name) => new RegExp(filter).test(name));
const results = await Promise.allSettled(selected.map((name, index) => play(cases[name], index)));
const recorded = existsSync(RECORDED) ? JSON.parse(readFileSync(RECORDED, 'utf8')) : {};
for (const [i, { value, reason }] of results.entries()) {
  if (value === undefined) console.error(selected[i], reason);
  else recorded[selected[i]] = value;
}
writeFileSync(RECORDED, `${JSON.stringify(Object.fromEntries(Object.keys(cases).map((name) => [name, recorded[name]])))}\n`);
