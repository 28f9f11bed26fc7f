/** Runs command lines that are written for the machines n1 to n6 on real etcd processes, on loopback and in one folder. */
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync, readFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';

/** A client port and a peer port for each machine. */
export const PORT_COUNT = 12;
const COMMAND_TIMEOUT_MS = 90_000;

export class Machines {
  /** The values of placeholders such as `N3_ID`. */
  readonly ids = new Map<string, string>();
  readonly #processes = new Map<number, ChildProcess>();
  readonly #firstPort: number;
  readonly #options: { readonly cwd: string; readonly env: NodeJS.ProcessEnv };

  /** @param programs the folder of etcd, etcdctl and etcdutl */
  constructor(programs: string, folder: string, firstPort: number) {
    this.#firstPort = firstPort;
    // The user's ETCD_* and proxy variables are not inherited.
    this.#options = { cwd: folder, env: { PATH: `${programs}${delimiter}${process.env.PATH}` } };
  }

  /** Runs each command in bash, and rejects if one fails. @returns the output of the last */
  async run(commands: string): Promise<string> {
    let output = '';
    for (const command of commands.split(/(?<!\\)\n/)) output = await this.#runCommand(command);
    return output;
  }

  async whenExited(member: number): Promise<void> {
    const etcd = this.#processes.get(member);
    if (etcd?.exitCode === null && etcd.signalCode === null)
      await once(etcd, 'exit', { signal: AbortSignal.timeout(COMMAND_TIMEOUT_MS) });
  }

  async crash(members: readonly number[] = [...this.#processes.keys()]): Promise<void> {
    for (const member of members) this.#processes.get(member)?.kill('SIGKILL');
    for (const member of members) await this.whenExited(member);
  }

  /** The server log since the member's last start. */
  log(member: number): string {
    return readFileSync(this.#logPath(member), 'utf8');
  }

  #logPath(member: number): string {
    return join(this.#options.cwd, `n${member}.log`);
  }

  async #runCommand(command: string): Promise<string> {
    const line = this.#substitute(command);
    const [, started] = /^etcd --name n(\d) .*&$/s.exec(command) ?? [];
    if (started !== undefined) {
      await this.#start(Number(started), line.slice(0, -1));
      return '';
    }
    const options = { ...this.#options, timeout: COMMAND_TIMEOUT_MS };
    const { stdout } = await promisify(execFile)('bash', ['--norc', '-o', 'pipefail', '-c', line], options);
    // As the steps' texts say, the operator waits for a stopped member to exit, and notes the ID of an added one.
    const [, stopped] = /^kill N(\d)_PID/.exec(command) ?? [];
    if (stopped !== undefined) await this.whenExited(Number(stopped));
    const [, id, added] = /^Member +(\w+) added.*ETCD_NAME="n(\d)"/s.exec(stdout) ?? [];
    if (id !== undefined) this.ids.set(`N${added}_ID`, id);
    return stdout;
  }

  /** Takes the place of the shell's `&`, so that the process can be awaited and ended. */
  async #start(member: number, line: string): Promise<void> {
    await this.whenExited(member);
    const log = openSync(this.#logPath(member), 'w');
    const etcd = spawn('bash', ['-c', `exec ${line}`], { ...this.#options, stdio: ['ignore', log, log] });
    closeSync(log);
    this.#processes.set(member, etcd);
    this.ids.set(`N${member}_PID`, String(etcd.pid));
    etcd.on('exit', () => this.ids.delete(`N${member}_PID`));
  }

  /** Replaces addresses and ids. Throws for a command that would use a default port, where the user's own etcd may listen. */
  #substitute(command: string): string {
    // etcd refuses to listen on a host name, which the replacement would hide.
    const listensOnIps = /--listen-peer-urls http:\/\/N\d_IP.*--listen-client-urls http:\/\/N\d_IP.*--advertise-client-urls/s.test(
      command,
    );
    const line = command
      .replace(/\b(?:n([1-6])|N([1-6])_IP):(2379|2380)\b/g, (_, name: string | undefined, ip: string | undefined, port: string) => {
        return `127.0.0.1:${this.#firstPort + 2 * (Number(name ?? ip) - 1) + Number(port) - 2379}`;
      })
      .replace(/\b\w+_P?ID\b/g, (name) => this.ids.get(name) ?? name);
    if (/etcdctl (?!--endpoints=127\.0\.0\.1:)|:23(?:79|80)\b/.test(line) || (command.startsWith('etcd ') && !listensOnIps))
      throw new Error(`not running a command without the test's own addresses: ${command}`);
    return line;
  }
}
