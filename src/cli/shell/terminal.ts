/** Runs the page's console headlessly against its own inline cluster, in virtual time. */
import { setImmediate } from 'node:timers/promises';
import { type Bytes, formatHex, memberName, utf8Decode, utf8Encode } from '../../base/index.ts';
import {
  type CompletionData,
  createShell,
  diagnoseHint,
  type FaultResult,
  type Hint,
  isOmittedHint,
  memberAt,
  queuedCommands,
  type SessionState,
  type Shell,
} from '../../console/index.ts';
import { snapshotStatus } from '../../engine/server/index.ts';
import { describeHelp, ENGLISH, formatAction } from '../../i18n/index.ts';
import { controlContextOf, readFaultCommand } from '../../runs/index.ts';
import { createScripts } from '../../shell/index.ts';
import {
  actInline,
  addressOf,
  advanceInline,
  createInlineRun,
  freshScenario,
  type InlineRun,
  MILLISECOND,
  namesOf,
  SECOND,
} from '../../sim/index.ts';
import { describeFault, isPresent, memberAddHints } from '../../view/index.ts';
import { createInlineDriver, type InlineDriver } from '../transcript/inlineDriver.ts';
import { createLatestFrame, type LatestFrame } from './latestFrame.ts';

/** The result of one complete input; a whole loop is one input. */
export interface CommandOutput {
  readonly line: string;
  readonly stdout: Bytes;
  readonly stderr: Bytes;
  readonly hints: readonly Hint[];
  /** As in a shell: 128 plus the signal's number if it was killed. */
  readonly exit: number;
}

export interface TerminalOptions {
  readonly members: number;
  /** Storage quota per member; omitted: etcd's default. */
  readonly quotaBytes?: number | undefined;
  /** Receives output as it is written. */
  readonly onOutput?: (to: 'stdout' | 'stderr', data: Bytes) => void;
  readonly onHint?: (hint: Hint) => void;
  readonly onDone?: (done: CommandOutput) => void;
}

const NAMES = Array.from({ length: 9 }, (_, i) => memberName(i + 1));
/** The only client. */
const CLIENT = 1;
/** Virtual time before the first command, so that a leader exists. */
const SETTLE = 4 * SECOND;
/** Shorter sleeps count as a busy loop. */
const MIN_SLEEP = 50 * MILLISECOND;
/** Limit on the keys offered for completion. */
const MAX_KEYS = 100;
/** Limit for a script that sleeps forever. */
const MAX_SLEEP = 3600 * SECOND;

/** Whether a line has work left after a sleep, be it the release of a lock, and no loop that may be endless. */
function continuesAfterSleep(line: string): boolean {
  return /\block\b|\bsleep\b.*[;&\n]/.test(line) && !/\b(?:while|until|watch)\b|\bfor *\(\(/.test(line);
}

export class Terminal {
  readonly shell: Shell;
  readonly #run: InlineRun;
  readonly #driver: InlineDriver;
  /** Reports what background jobs have printed since the last command ended. */
  readonly #flushJobOutput: () => void;
  readonly #giveHint: (hint: Hint) => void;
  readonly #frame: LatestFrame;

  constructor({ members, quotaBytes = 0, onOutput = () => {}, onHint = () => {}, onDone = () => {} }: TerminalOptions) {
    this.#run = createInlineRun({ ...freshScenario(members, 1), boot: 'etcd', quotaBytes });
    const { scenario } = this.#run.kernel;
    const { epoch } = scenario;
    this.#frame = createLatestFrame(scenario, members);
    this.#frame.add(advanceInline(this.#run, SETTLE), SETTLE);
    this.#driver = createInlineDriver(this.#run, (endpoint) => memberAt(endpoint, NAMES), {
      onAdvance: this.#frame.add,
      // A new member starts at once, as on the page.
      memberAdded: ({ peerUrls }) => {
        const member = 1 + NAMES.findIndex((_, i) => addressOf(scenario, i + 1).peerUrls.some((url) => peerUrls.includes(url)));
        if (member > 0) actInline(this.#run, { type: 'restart', member });
      },
    });
    let output = { stdout: '', stderr: '', hints: [] as Hint[] };
    let lastExit = 0;
    this.#giveHint = (hint) => {
      output.hints.push(hint);
      onHint(hint);
    };
    this.#flushJobOutput = () => {
      if (output.stdout + output.stderr !== '' || output.hints.length > 0) onDone({ line: '', ...output, exit: lastExit });
      output = { stdout: '', stderr: '', hints: [] };
    };
    this.shell = createShell(
      this.#driver.createTarget(),
      ['n1:2379'],
      {
        scripts: createScripts(),
        helpTexts: (key) => describeHelp(ENGLISH, key),
        describeOmitted: ENGLISH.console.omittedLines,
        loadFaults: async () => (line) => this.#injectFault(line),
        readSnapshot: async (file) => snapshotStatus(file),
        hintsForAdded: (name, peerUrls) => {
          const { journal, done } = this.#run.kernel;
          return memberAddHints(
            this.#frame.get(),
            [...journal].slice(done).map(({ action }) => action),
            name,
            peerUrls,
          );
        },
        enrichHint: (hint, own) => diagnoseHint(this.#frame.get(), hint, own, CLIENT),
        timestampOf: (at) =>
          `${new Date(epoch + Math.floor(at / MILLISECOND)).toISOString().slice(0, -1)}${String(at % MILLISECOND).padStart(3, '0')}Z`,
        listen: (action) => {
          if (action.type === 'output') {
            output[action.to] += action.data;
            onOutput(action.to, action.data);
          } else if (action.type === 'hint' && !isOmittedHint(this.#state(), action.hint)) this.#giveHint(action.hint);
          else if (action.type === 'exited') {
            const { code, signal } = action.exit;
            lastExit = code ?? (signal === 'SIGINT' ? 130 : 137);
            onDone({ line: this.#state().running?.line ?? '', ...output, exit: lastExit });
            output = { stdout: '', stderr: '', hints: [] };
          }
        },
      },
      () => {},
    );
  }

  #injectFault(line: string): FaultResult {
    const { kernel } = this.#run;
    const context = { ...controlContextOf(this.#run), hasClient: (client: number) => client === CLIENT };
    const { faults, output, exit } = readFaultCommand(line, context, 'en');
    // No other console could resume it.
    if (faults.some(({ type }) => type === 'pauseClient'))
      return { output: 'fault: this is the only console; pause a background job with kill -STOP %1\n', exit: 1 };
    const { rules } = kernel.messageFaults;
    for (const fault of faults) actInline(this.#run, fault);
    const count = kernel.journal.length;
    const done = faults.map((fault) => `${formatAction(ENGLISH, describeFault(fault, rules)).answer}\n`);
    return { output: output + done.join(''), exit, isPending: () => faults.length > 0 && kernel.done < count };
  }

  /** Advances virtual time by `duration` µs, or until `isDone`. Time stands still while the shell computes. */
  async advanceBy(duration: number, isDone: () => boolean = () => false): Promise<void> {
    const until = this.now() + duration;
    while (this.now() < until && !isDone()) {
      if (this.shell.isBusy()) await setImmediate();
      else this.#driver.advanceTo(until, () => isDone() || this.shell.isBusy());
    }
  }

  /**
   * Enters the complete commands of a text and waits for them. A command still running after `timeout` (virtual µs) is interrupted;
   * background jobs get the same time to finish.
   */
  async enter(text: string, timeout: number): Promise<void> {
    this.shell.submit(text);
    for (let { running } = this.#state(); running !== undefined; { running } = this.#state()) {
      const current = running.command;
      const isDone = () => this.#state().running?.command !== current;
      const startedAt = this.now();
      await this.#passAwake(timeout, isDone);
      // No more input will come.
      if (!isDone() && this.#wantsMore()) {
        this.shell.endOfInput();
        await this.advanceBy(timeout, () => isDone() || this.#wantsMore());
        if (!isDone() && this.#wantsMore()) continue;
      }
      // A call is allowed to reach its own deadline, so that its error is printed.
      const { waiting } = this.#state().running ?? {};
      if (!isDone() && waiting?.for === 'call' && waiting.until !== undefined)
        await this.advanceBy(waiting.until - this.now(), () => this.#state().running?.waiting !== waiting);
      // A command that has its response exits now; a script may continue.
      await this.advanceBy(1, isDone);
      if (isDone()) continue;
      const commands = queuedCommands(this.#state().queue);
      // A single `watch` or `lock` is expected to end this way.
      if (commands.length > 0 || waiting?.for === 'sleep' || /;|&&|\|\|/.test(running.line))
        this.#giveHint({ code: 'interrupted', seconds: Math.round((this.now() - startedAt) / SECOND), commands });
      this.shell.clearQueue();
      this.shell.interrupt();
      await this.advanceBy(timeout, isDone);
      // A script may trap the first interrupt, but not the second.
      if (!isDone()) this.shell.interrupt();
      await this.advanceBy(timeout, isDone);
    }
    await this.advanceBy(timeout, () => !this.shell.hasJobs());
    this.#flushJobOutput();
  }

  /** Advances by up to `timeout`. If more commands follow, long sleeps do not count toward it, up to {@link MAX_SLEEP}. */
  async #passAwake(timeout: number, isDone: () => boolean): Promise<void> {
    const end = this.now() + MAX_SLEEP;
    for (let left = timeout; left > 0 && this.now() < end && !isDone() && !this.#wantsMore();) {
      const { running, queue } = this.#state();
      const waiting = running?.waiting;
      const startedAt = this.now();
      const isAsleep =
        (queue.length > 0 || continuesAfterSleep(running?.line ?? '')) &&
        waiting?.for === 'sleep' &&
        waiting.isEndless !== true &&
        waiting.until - waiting.since > MIN_SLEEP;
      const duration = isAsleep ? waiting.until - startedAt + 1 : left;
      await this.advanceBy(duration, () => isDone() || this.#state().running?.waiting !== waiting);
      if (!isAsleep) left -= this.now() - startedAt;
    }
  }

  /** Whether the running command waits for input. */
  #wantsMore(): boolean {
    return this.#state().running?.waiting?.for === 'input';
  }

  /** The names at the first member, for tab completion. @param prefix filters the keys */
  completionData(prefix: string): CompletionData {
    const { keys, leases, members, users, roles } = namesOf(this.#run.hosts.get(1), utf8Encode(prefix), MAX_KEYS);
    const present = this.#frame.get().members.filter(isPresent);
    return {
      keys: keys.map(utf8Decode),
      leases: [...leases],
      members: members.map(formatHex),
      users: users.map(utf8Decode),
      roles: roles.map(utf8Decode),
      endpoints: present.map(({ name }) => `${name}:2379`),
      peerUrls: NAMES.slice(0, (present.at(-1)?.ordinal ?? 0) + 1).map((name) => `http://${name}:2380`),
    };
  }

  now(): number {
    return this.#run.kernel.now;
  }

  #state(): SessionState {
    return this.shell.state();
  }
}
