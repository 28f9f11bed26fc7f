/** Runs command lines that are written for the machines n1 to n6 on real etcd processes, on loopback and in one folder per machine. */
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

const MACHINE_COUNT = 6;
/**
 * Each machine has a client port and a peer port, two apart. Linux gives ports of the other parity to outgoing connections, which could
 * take one while its member is stopped.
 */
export const PORT_COUNT = 4 * MACHINE_COUNT;
/** The operator's own machine, which runs no member. */
export const WORKSTATION = 0;
const COMMAND_TIMEOUT_MS = 90_000;
/** `nohup etcd … &`, over one or more lines. */
const START = /^(nohup etcd (?:.*\\\n)*.*)&$/m;

export class Machines {
  /** The environment of every command. The user's ETCD_* and proxy variables are not inherited. */
  readonly env: NodeJS.ProcessEnv;
  readonly #processes = new Map<number, ChildProcess>();
  readonly #firstPort: number;
  readonly #folder: string;

  /** @param programs the folder of etcd, etcdctl and etcdutl */
  constructor(programs: string, folder: string, firstPort: number) {
    this.#firstPort = firstPort;
    this.#folder = folder;
    this.env = { PATH: `${programs}${delimiter}${process.env.PATH}` };
    for (let host = WORKSTATION; host <= MACHINE_COUNT; host++) mkdirSync(this.path(host));
  }

  /** A path in the host's working directory. */
  path(host: number, file = ''): string {
    return join(this.#folder, `host${host}`, file);
  }

  /** Runs the lines in bash. As in a terminal, they go on after a failed command; the promise then rejects. @returns their output */
  async run(commands: string, host = WORKSTATION): Promise<string> {
    let output = '';
    for (const [i, part] of commands.split(START).entries()) {
      if (i % 2 === 1) await this.#start(part, host);
      else if (part.trim() !== '') output += await this.#runScript(part, host);
    }
    return output;
  }

  pid(member: number): number | undefined {
    const etcd = this.#processes.get(member);
    return etcd?.exitCode === null && etcd.signalCode === null ? etcd.pid : undefined;
  }

  async whenExited(member: number): Promise<void> {
    const etcd = this.#processes.get(member);
    if (etcd && this.pid(member) !== undefined) await once(etcd, 'exit', { signal: AbortSignal.timeout(COMMAND_TIMEOUT_MS) });
  }

  async crash(members: readonly number[] = [...this.#processes.keys()]): Promise<void> {
    for (const member of members) this.#processes.get(member)?.kill('SIGKILL');
    for (const member of members) await this.whenExited(member);
  }

  /** Sends what a terminal sends when it closes. */
  hangUp(): void {
    for (const etcd of this.#processes.values()) etcd.kill('SIGHUP');
  }

  /** The server log of all of the member's starts. */
  log(member: number): string {
    return readFileSync(this.path(member, `n${member}.log`), 'utf8');
  }

  async #runScript(commands: string, host: number): Promise<string> {
    assert.doesNotMatch(commands, /(?:^|\s)etcd /, 'etcd must be started by a command of its own, `nohup etcd … &`');
    const script = `trap failed=1 ERR\n${this.#withOwnAddresses(commands)}\nexit $(($? || failed))`;
    const options = { cwd: this.path(host), env: this.env, timeout: COMMAND_TIMEOUT_MS };
    return (await promisify(execFile)('bash', ['--norc', '-o', 'pipefail', '-c', script], options)).stdout;
  }

  /** Takes the place of the shell's `&`, so that the process can be awaited and ended. */
  async #start(command: string, host: number): Promise<void> {
    // etcd refuses to listen on a host name or on another machine's address, which the replacement would hide.
    const own = `http://N${host}_IP`;
    assert.match(
      command,
      new RegExp(
        `^nohup etcd --name n${host} .*--listen-peer-urls ${own}.*--listen-client-urls ${own}.*--advertise-client-urls`,
        's',
      ),
    );
    const line = this.#withOwnAddresses(command);
    await this.whenExited(host);
    this.#processes.set(host, spawn('bash', ['-c', `exec ${line}`], { cwd: this.path(host), env: this.env, stdio: 'ignore' }));
  }

  /** Throws for a command that would use a default port, where the user's own etcd may listen. */
  #withOwnAddresses(commands: string): string {
    const lines = commands.replace(
      /\b(?:n([1-6])|N([1-6])_IP):(2379|2380)\b/g,
      (_, name: string | undefined, ip: string | undefined, port: string) =>
        `127.0.0.1:${this.#firstPort + 4 * (Number(name ?? ip) - 1) + 2 * (Number(port) - 2379)}`,
    );
    const expanded = /^for ep in( 127\.0\.0\.1:\d+)+; do$/m.test(lines) ? lines.replaceAll('=$ep ', '=127.0.0.1: ') : lines;
    if (/etcdctl (?!--endpoints=127\.0\.0\.1:)|:23(?:79|80)\b/.test(expanded))
      throw new Error(`not running a command without the test's own addresses: ${commands}`);
    return lines;
  }
}
