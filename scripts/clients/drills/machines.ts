/**
 * Runs command lines that are written for the machines n1 to n6 on real etcd processes, on loopback and in one folder per machine.
 */
import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

const MACHINE_COUNT = 6;
/**
 * Each machine has a client port and a peer port, two apart. Linux gives ports of the other parity to outgoing connections, which
 * could take one while its member is stopped.
 */
export const PORT_COUNT = 4 * MACHINE_COUNT;
/** The operator's own machine, which runs no member. */
export const WORKSTATION = 0;
const COMMAND_TIMEOUT_MS = 90_000;
/** `{ nohup etcd … & }`, over one or more lines, as the last command. */
const START = /\{ (nohup etcd (?:.*\\\n)*.*)& \}$/;

export class Machines {
  /** The environment of every command. The user's ETCD_* and proxy variables are not inherited. */
  readonly env: NodeJS.ProcessEnv;
  readonly #processes: { readonly host: number; readonly etcd: ChildProcess }[] = [];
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

  /**
   * Runs the lines in bash. As in a terminal, they go on after a failed command; the promise then rejects.
   * @returns their output
   */
  async run(commands: string, host = WORKSTATION): Promise<string> {
    const [, start] = START.exec(commands) ?? [];
    const marker = this.path(host, 'start-reached');
    try {
      return await this.#runScript(commands.replace(START, `touch '${marker}'`), host);
    } finally {
      if (start !== undefined && existsSync(marker)) {
        rmSync(marker);
        this.#start(start, host);
      }
    }
  }

  /** The host of each start so far, in order. */
  starts(): readonly number[] {
    return this.#processes.map(({ host }) => host);
  }

  pid(member: number): number | undefined {
    return this.#running([member])[0]?.pid;
  }

  async whenExited(...members: readonly number[]): Promise<void> {
    const signal = AbortSignal.timeout(COMMAND_TIMEOUT_MS);
    await Promise.all(this.#running(members).map((etcd) => once(etcd, 'exit', { signal })));
  }

  async crash(members = this.starts()): Promise<void> {
    for (const etcd of this.#running(members)) etcd.kill('SIGKILL');
    await this.whenExited(...members);
  }

  /** Sends what a terminal sends when it closes. */
  hangUp(): void {
    for (const { etcd } of this.#processes) etcd.kill('SIGHUP');
  }

  /** The server log of all of the member's starts. */
  log(member: number): string {
    return readFileSync(this.path(member, `n${member}.log`), 'utf8');
  }

  #running(members: readonly number[]): readonly ChildProcess[] {
    return this.#processes.flatMap(({ host, etcd }) =>
      members.includes(host) && etcd.exitCode === null && etcd.signalCode === null ? etcd : [],
    );
  }

  async #runScript(commands: string, host: number): Promise<string> {
    assert.doesNotMatch(commands, /(?:^|\s)etcd /, 'etcd must be started by a last command `{ nohup etcd … & }`');
    const script = `trap failed=1 ERR\n${this.#withOwnAddresses(commands)}\nexit $(($? || failed))`;
    const options = { cwd: this.path(host), env: this.env, timeout: COMMAND_TIMEOUT_MS };
    return (await promisify(execFile)('bash', ['--norc', '-o', 'pipefail', '-c', script], options)).stdout;
  }

  /** Takes the place of the shell's `&`, so that the process can be awaited and ended. */
  #start(command: string, host: number): void {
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
    const etcd = spawn('bash', ['-c', `exec ${line}`], { cwd: this.path(host), env: this.env, stdio: 'ignore' });
    this.#processes.push({ host, etcd });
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
