/** Plays `cases.json` against real etcd clusters on loopback, and writes `recorded.json`. See README.md. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { summarizeLog } from './summarizeLog.mjs';

const [bin, filter = ''] = process.argv.slice(2);
const PARALLEL_CASES = 4;
const ORDINALS = [1, 2, 3];
const RECORDED = new URL('recorded.json', import.meta.url);
const cases = JSON.parse(readFileSync(new URL('cases.json', import.meta.url), 'utf8'));

/** Ascending, because etcd asks its peers in the order of their URLs. */
async function freeUrls(count) {
  const servers = Array.from({ length: count }, () => createServer().listen(0, '127.0.0.1'));
  await Promise.all(servers.map((server) => once(server, 'listening')));
  const urls = servers.map((server) => `http://127.0.0.1:${server.address().port}`).sort();
  await Promise.all(servers.map((server) => new Promise((resolve) => server.close(resolve))));
  return urls;
}

async function play(steps) {
  const root = mkdtempSync(join(tmpdir(), 'etcd-lifecycle-'));
  const urls = await freeUrls(6);
  const [peerUrl, clientUrl] = [(n) => urls[n - 1], (n) => urls[n + 2]];
  const initialCluster = ORDINALS.map((n) => `n${n}=${peerUrl(n)}`).join(',');
  const members = new Map(ORDINALS.map((n) => [n, { initialCluster }]));
  const children = [];
  const names = new Map();
  const ctl = (n, ...args) =>
    new Promise((resolve) => {
      const flags = [`--endpoints=${clientUrl(n)}`, '--command-timeout=3s', '-w', 'json'];
      // Member ids exceed the safe integers.
      const parse = (text) => JSON.parse(text.replace(/"ID":(\d+)/g, (_, id) => `"ID":"${BigInt(id).toString(16)}"`));
      execFile(join(bin, 'etcdctl'), [...flags, ...args], (error, out) => resolve(error ? undefined : out[0] === '{' ? parse(out) : out));
    });
  const isRunning = (n) => members.get(n).child.exitCode === null && members.get(n).child.signalCode === null;
  const firstRunning = () => ORDINALS.find(isRunning);

  function start(n, flags) {
    const member = members.get(n);
    const args = [`--name=n${n}`, `--data-dir=${join(root, `n${n}`)}`, `--initial-cluster=${member.initialCluster}`];
    args.push(`--listen-peer-urls=${peerUrl(n)}`, `--initial-advertise-peer-urls=${peerUrl(n)}`);
    args.push(`--listen-client-urls=${clientUrl(n)}`, `--advertise-client-urls=${clientUrl(n)}`);
    const child = spawn(join(bin, 'etcd'), [...args, ...flags], { stdio: ['ignore', 'ignore', 'pipe'] });
    child.stderr.on('data', (data) => {
      if (member.child === child) member.log += data;
    });
    Object.assign(member, { child, log: '' });
    children.push(child);
  }

  async function observe(n) {
    const { child, log } = members.get(n);
    const parsed = log.split('\n').filter((line) => line.startsWith('{')).map((line) => JSON.parse(line));
    // Not every panic goes through the logger.
    const [, panic] = /^panic: (.*)/m.exec(log) ?? [];
    if (panic !== undefined && !parsed.some(({ level }) => level === 'panic')) parsed.push({ level: 'panic', msg: panic });
    const lines = summarizeLog(parsed.map(({ level, msg, ...fields }) => ({ level, message: msg, fields })), names);
    if (!isRunning(n)) return { exit: child.signalCode ?? child.exitCode, lines };
    const [list, got] = await Promise.all([ctl(n, 'member', 'list', '--consistency=s'), ctl(n, 'get', '', '--prefix', '--consistency=s')]);
    if (list === undefined || got === undefined) return { lines };
    return { members: list.members.map(({ name = '' }) => name).sort(), keys: (got.kvs ?? []).map(({ key }) => atob(key)), lines };
  }

  const looks = [];
  try {
    for (const n of ORDINALS) start(n, []);
    for (const n of ORDINALS) while ((await ctl(n, 'get', 'a')) === undefined) await sleep(200);
    for (const { ID, name } of (await ctl(1, 'member', 'list')).members) {
      names.set(ID, name);
      members.get(Number(name.slice(1))).id = ID;
    }
    for (const n of [2, 3]) await ctl(n, 'move-leader', members.get(1).id);
    await ctl(1, 'put', 'a', '1');
    await sleep(1000);
    for (const member of members.values()) member.log = '';
    for (const step of [...steps, 'look']) {
      const [word, operand, ...rest] = step.split(' ');
      const n = Number(operand);
      const member = members.get(n);
      const signal = { stop: 'SIGKILL', shutdown: 'SIGTERM', pause: 'SIGSTOP', resume: 'SIGCONT' }[word];
      if (signal !== undefined) member.child.kill(signal);
      if (word === 'stop') await once(member.child, 'close');
      else if (word === 'start') start(n, rest);
      else if (word === 'wipe') rmSync(join(root, `n${n}`), { recursive: true });
      else if (word === 'wait') await sleep(n * 1000);
      else if (word === 'put') await ctl(Number(rest[0]), 'put', operand, '1');
      else if (word === 'remove') await ctl(firstRunning(), 'member', 'remove', member.id);
      else if (word === 'watch') children.push(spawn(join(bin, 'etcdctl'), [`--endpoints=${clientUrl(n)}`, 'watch', 'a'], { stdio: 'ignore' }));
      else if (word === 'look') looks.push(await Promise.all(ORDINALS.map(observe)));
      else if (word === 'add') {
        const added = await ctl(firstRunning(), 'member', 'add', `n${n}`, `--peer-urls=${peerUrl(n)}`);
        names.set(added.member.ID, `n${n}`);
        member.id = added.member.ID;
        member.initialCluster = added.members.map(({ name = `n${n}`, peerURLs }) => `${name}=${peerURLs}`).join(',');
      }
    }
  } finally {
    for (const child of children) child.kill('SIGKILL');
    await sleep(200);
    rmSync(root, { recursive: true, force: true });
  }
  return looks;
}

const recorded = existsSync(RECORDED) ? JSON.parse(readFileSync(RECORDED, 'utf8')) : {};
const queue = Object.keys(cases).filter((name) => new RegExp(filter).test(name));
async function work() {
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) recorded[name] = await play(cases[name]);
}
await Promise.all(Array.from({ length: PARALLEL_CASES }, work));
writeFileSync(RECORDED, `${JSON.stringify(Object.fromEntries(Object.keys(cases).map((name) => [name, recorded[name]])))}\n`);
