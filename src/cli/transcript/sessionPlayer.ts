/** Plays a session on a fresh cluster in virtual time (tests/recorded/etcdctl/README.md). */
import { type Bytes, utf8Decode, utf8Encode } from '../../base/index.ts';
import {
  type CollectedRun,
  collectRun,
  etcdctl,
  type HttpHead,
  type HttpRequest,
  type Program,
  serveHttp,
  withoutBrackets,
} from '../../console/index.ts';
import {
  actInline,
  advanceInline,
  clusterOf,
  createInlineRun,
  freshScenario,
  type InlineRun,
  leaderInline,
  MILLISECOND,
  type Scenario,
  SECOND,
} from '../../sim/index.ts';
import { UsageError } from '../shared/parseArguments.ts';
import { createInlineDriver, type InlineDriver } from './inlineDriver.ts';
import type { Capture, EndpointChoice, FaultVerb, Session, TranscriptStep } from './readSessionFile.ts';

/** The result of one step. */
export interface StepRecord {
  readonly group: string;
  /** Counts from 1. */
  readonly n: number;
  readonly [field: string]: unknown;
}

export interface Transcript {
  readonly head: { readonly endpoints: readonly string[]; readonly members: readonly string[] };
  readonly records: readonly StepRecord[];
}

/** The cluster runs this long before the first step, as in the recordings. */
const SETTLE = 6 * SECOND;
/** Typical start-up time of a process. Requests that were waiting on the previous process are served first. */
const START_MS = 20;
/** Delay before a fault or typed input, so that the previous command's change has replicated. */
const MANUAL_DELAY_MS = 5;
/** Time that an interrupted program gets to clean up. */
const CLEANUP_TIMEOUT = 8 * SECOND;
/** Timeout of a non-streaming HTTP request. */
const HTTP_TIMEOUT_MS = 15_000;
/** With three members about one seed in three elects the first, so reaching this limit is a bug. */
const MAX_SEEDS = 1_000;

/** Plays all steps. @param onStep called before each one */
export function playSession(session: Session, onStep: (done: number, run: InlineRun) => void = () => {}): Transcript {
  const run = startCluster(session);
  const player = new Player(session, run);
  for (const [i, step] of session.steps.entries()) {
    onStep(i, run);
    player.play(step, i);
  }
  player.interruptBackground();
  return { head: player.head, records: player.records };
}

/** Starts a loopback cluster with the lowest seed for which the first member becomes leader. */
function startCluster({ members, quota, authToken }: Session): InlineRun {
  for (let seed = 1; seed <= MAX_SEEDS; seed++) {
    const scenario: Scenario = {
      ...freshScenario(members, seed),
      latency: 200,
      jitter: 50,
      clientLatency: 100,
      diskSync: 1 * MILLISECOND,
      naming: 'loopback',
      boot: 'etcd',
      ...(quota === undefined ? {} : { quotaBytes: quota }),
      ...(authToken === undefined ? {} : { options: { authToken } }),
    };
    const run = createInlineRun(scenario);
    advanceInline(run, SETTLE);
    if (leaderInline(run) === 1) return run;
  }
  throw new Error(`the first of ${members} members leads with none of ${MAX_SEEDS} seeds`);
}

type CommandStep = Extract<TranscriptStep, { type: 'run' | 'start' }>;

interface Background {
  readonly collected: CollectedRun;
  readonly args: readonly string[];
  readonly step: CommandStep;
}

class Player {
  readonly head: Transcript['head'];
  readonly records: StepRecord[] = [];
  readonly #session: Session;
  readonly #run: InlineRun;
  readonly #driver: InlineDriver;
  readonly #background = new Map<string, Background>();
  readonly #variables = new Map<string, string>();

  constructor(session: Session, run: InlineRun) {
    this.#session = session;
    this.#run = run;
    const { members } = clusterOf(run.kernel.scenario);
    const endpoints = members.map((member) => addressOf(member.clientUrls[0] ?? ''));
    this.head = { endpoints, members: members.map((member) => shortHex(member.id)) };
    this.#driver = createInlineDriver(run, (endpoint) => endpoints.indexOf(addressOf(endpoint)) + 1);
    endpoints.forEach((endpoint, i) => void this.#variables.set(`ep${i}`, endpoint));
    this.head.members.forEach((id, i) => void this.#variables.set(`m${i}`, id));
    this.#variables.set('epAll', endpoints.join(','));
    this.#variables.set('clusterSize', String(endpoints.length));
    this.#lookAround();
  }

  /** @param at index of the step, for error messages */
  play(step: TranscriptStep, at: number): void {
    switch (step.type) {
      case 'run':
        this.#runToEnd(step);
        break;
      case 'start':
        this.#start(step, at);
        break;
      case 'write':
        this.#wait(MANUAL_DELAY_MS);
        this.#background.get(step.name)?.collected.running.write(utf8Encode(this.#substitute(step.stdin)));
        this.#wait(step.waitMs);
        break;
      case 'stop':
      case 'await':
        this.#finish(step);
        break;
      case 'sleep':
        this.#wait(step.ms);
        break;
      case 'fault':
        this.#wait(MANUAL_DELAY_MS);
        this.#fault(step.members, step.verb);
        break;
      case 'http':
        this.#sendHttp(step);
    }
  }

  /** Interrupts the background commands that are still running. */
  interruptBackground(): void {
    for (const background of this.#background.values()) {
      const signal = this.#interrupt(background.collected, 'SIGINT') ?? this.#kill(background.collected);
      this.#recordCommand(background.step, background.args, background.collected, { signal });
    }
    this.#background.clear();
  }

  #runToEnd(step: Extract<TranscriptStep, { type: 'run' }>): void {
    const startedAt = this.#run.kernel.now;
    for (let attempt = 0; ; attempt++) {
      const until = this.#run.kernel.now + step.timeoutMs * MILLISECOND;
      const { collected, args } = this.#launch(step, false);
      this.#driver.advanceTo(until, () => collected.exit !== undefined);
      const signal = this.#kill(collected);
      if (collected.exit?.code !== 0 && attempt < step.retry) {
        this.#wait(1_000);
        continue;
      }
      this.#capture(step, collected);
      const elapsedMs = Math.round((this.#run.kernel.now - startedAt) / MILLISECOND);
      this.#recordCommand(step, args, collected, { signal, ...(step.timed ? { elapsedMs } : {}) });
      return;
    }
  }

  #start(step: Extract<TranscriptStep, { type: 'start' }>, at: number): void {
    if (this.#background.has(step.name)) {
      throw new UsageError(`${this.#session.file}: steps[${at}].name "${step.name}" is still running`);
    }
    this.#background.set(step.name, { step, ...this.#launch(step, step.stdinOpen) });
    this.#wait(step.waitMs);
    this.#capture(step, (this.#background.get(step.name) as Background).collected); // it was just put there
  }

  #launch(step: CommandStep, stdinOpen: boolean): { readonly collected: CollectedRun; readonly args: readonly string[] } {
    this.#wait(START_MS);
    const args = step.args.map((word) => this.#substitute(word));
    const endpoints = this.#endpointsOf(step.endpoints, step.args);
    const env: Record<string, string> = endpoints === undefined ? {} : { ETCDCTL_ENDPOINTS: endpoints };
    for (const [name, value] of Object.entries(step.env)) env[name] = this.#substitute(value);
    const program = etcdctl(args, { env, endpoints: ['127.0.0.1:2379'], isPiped: true });
    const stdin = utf8Encode(this.#substitute(step.stdin));
    return { collected: collectRun(program, this.#driver.createTarget(), stdin, stdinOpen), args };
  }

  /** Sends an HTTP request to the first member. */
  #sendHttp(step: Extract<TranscriptStep, { type: 'http' }>): void {
    const http = {
      method: step.method,
      path: this.#substitute(step.path),
      ...(step.body === undefined ? {} : { body: this.#substitute(step.body) }),
    };
    // As in the recordings, variables are substituted only in the token.
    const headers = Object.entries(step.headers);
    const token = step.token === undefined ? [] : [['Authorization', this.#substitute(step.token)] as const];
    const answer: { head: HttpHead | undefined; body: Bytes } = { head: undefined, body: '' };
    const request: HttpRequest = {
      method: http.method,
      target: utf8Encode(http.path),
      headers: [...headers, ...token].map(([name, value]) => [name, utf8Encode(value)]),
      body: utf8Encode(http.body ?? ''),
    };
    const program = exchange(request, this.head.endpoints[0] ?? '', answer);
    const collected = collectRun(program, this.#driver.createTarget(), '', false);
    const timeout = (step.streamMs ?? HTTP_TIMEOUT_MS) * MILLISECOND;
    this.#driver.advanceTo(this.#run.kernel.now + timeout, () => collected.exit !== undefined);
    const isStillRunning = collected.exit === undefined;
    if (isStillRunning) this.#interrupt(collected, 'SIGINT');
    this.#kill(collected);
    // The recorder speaks only HTTP, so it records nothing after a protocol upgrade.
    const isUpgrade = answer.head?.status === 101;
    const head = isUpgrade ? undefined : answer.head;
    const response = isUpgrade ? '' : utf8Decode(answer.body);
    this.#captureVariables(step.capture, response);
    const header = (name: string) => head?.headers.find(([other]) => other === name)?.[1] ?? null;
    this.#record({
      http,
      status: head?.status ?? null,
      contentType: header('Content-Type'),
      cors: header('Access-Control-Allow-Origin'),
      response,
      ...(isStillRunning && step.streamMs === undefined ? { error: 'timeout' } : {}),
    });
  }

  #finish(step: Extract<TranscriptStep, { type: 'stop' | 'await' }>): void {
    const background = this.#background.get(step.name);
    if (background === undefined) return;
    const { collected, args } = background;
    this.#wait(step.waitMs);
    let signal: string | undefined;
    if (step.type === 'stop') {
      if (step.closeStdin) {
        collected.running.closeInput();
        this.#wait(300);
      }
      signal = this.#interrupt(collected, step.signal, step.timeoutMs * MILLISECOND);
    } else this.#driver.advanceTo(this.#run.kernel.now + step.timeoutMs * MILLISECOND, () => collected.exit !== undefined);
    signal ??= this.#kill(collected);
    this.#background.delete(step.name);
    this.#recordCommand(background.step, args, collected, { signal });
  }

  /**
   * Signals a running program and lets it clean up if the signal allows that.
   * @returns the signal, if it terminated the program
   */
  #interrupt(collected: CollectedRun, signal: string, timeout = CLEANUP_TIMEOUT): string | undefined {
    const exit = () => collected.exit;
    if (exit() !== undefined) return undefined;
    if (signal !== 'SIGINT' && signal !== 'SIGTERM') {
      this.#kill(collected);
      return signal;
    }
    collected.running.interrupt();
    this.#driver.advanceTo(this.#run.kernel.now + timeout, () => exit() !== undefined);
    return exit()?.signal === undefined ? undefined : signal;
  }

  /** Ends a program that still runs. @returns the signal that ended it */
  #kill(collected: CollectedRun): string | undefined {
    if (collected.exit !== undefined) return undefined;
    collected.running.kill();
    return 'SIGKILL';
  }

  #fault(targets: readonly number[] | 'leader' | 'followers', verb: FaultVerb): void {
    this.#lookAround();
    const leader = this.head.endpoints.indexOf(this.#variables.get('leaderEp') ?? '');
    const byRole = { leader: [leader], followers: this.head.members.map((_, i) => i).filter((i) => i !== leader) };
    const indexes = typeof targets === 'string' ? byRole[targets] : targets;
    for (const index of indexes) {
      if (index < 0) continue; // there has never been a leader
      const member = index + 1;
      actInline(this.#run, { type: ACTION_OF[verb], member });
    }
  }

  #wait(ms: number): void {
    this.#driver.advanceTo(this.#run.kernel.now + ms * MILLISECOND);
  }

  /** Updates the leader and follower variables. Without a leader they keep their values, as in the recordings. */
  #lookAround(): void {
    const leader = leaderInline(this.#run);
    if (leader === 0) return;
    let follower = 0;
    this.head.endpoints.forEach((endpoint, i) => {
      const id = this.head.members[i] ?? '';
      const role = i + 1 === leader ? 'leader' : `follower${follower++}`;
      this.#variables.set(`${role}Id`, id);
      this.#variables.set(`${role}Ep`, endpoint);
    });
  }

  #endpointsOf(choice: EndpointChoice, args: readonly string[]): string | undefined {
    const usesAllEndpoints = args.some((word) => word === 'endpoint' || word === 'move-leader' || word === 'defrag');
    const chosen = choice ?? (usesAllEndpoints ? 'all' : 0);
    const { endpoints } = this.head;
    if (typeof chosen === 'number') return endpoints[chosen];
    if (chosen === 'leader' || chosen === 'followers') this.#lookAround();
    const leader = this.#variables.get('leaderEp') ?? '';
    switch (chosen) {
      case 'none':
        return undefined;
      case 'all':
        return endpoints.join(',');
      case 'leader':
        return leader;
      case 'followers':
        return endpoints.filter((endpoint) => endpoint !== leader).join(',');
      default:
        return this.#substitute(chosen);
    }
  }

  #substitute(text: string): string {
    return text.replace(/\{\{(\w+)\}\}/g, (whole, name: string) => this.#variables.get(name) ?? whole);
  }

  #capture(step: CommandStep, collected: CollectedRun): void {
    this.#captureVariables(step.capture, utf8Decode(collected.stdout));
  }

  #captureVariables(capture: Capture, text: string): void {
    for (const [name, pattern] of Object.entries(capture)) {
      const match = pattern.exec(text);
      this.#variables.set(name, match === null ? `UNCAPTURED_${name}` : (match[1] ?? ''));
    }
  }

  #recordCommand(
    step: CommandStep,
    args: readonly string[],
    collected: CollectedRun,
    details: { readonly signal?: string | undefined; readonly elapsedMs?: number },
  ): void {
    const signal = details.signal ?? collected.exit?.signal;
    this.#record({
      ...(step.note === undefined ? {} : { note: step.note }),
      args,
      stdout: utf8Decode(collected.stdout),
      stderr: utf8Decode(collected.stderr),
      exit: collected.exit?.code ?? null,
      ...(signal === undefined ? {} : { signal }),
      ...(details.elapsedMs === undefined ? {} : { elapsedMs: details.elapsedMs }),
      ...(step.type === 'start' ? { background: step.name } : {}),
    });
  }

  #record(fields: Readonly<Record<string, unknown>>): void {
    this.records.push({ group: this.#session.name, n: this.records.length + 1, ...fields });
  }
}

/** One HTTP exchange as a program. The response accumulates in `answer`. */
function* exchange(request: HttpRequest, endpoint: string, answer: { head: HttpHead | undefined; body: Bytes }): Program {
  yield* serveHttp(request, endpoint, {
    // biome-ignore lint/correctness/useYield: the sink only stores the response
    *head(head) {
      answer.head = head;
    },
    // biome-ignore lint/correctness/useYield: the sink only stores the response
    *body(part) {
      answer.body += part;
    },
  });
  return 0;
}

const ACTION_OF = { pause: 'pause', resume: 'resume', kill: 'crash', start: 'restart' } as const;

/** host:port of a URL or of an address. */
function addressOf(endpoint: string): string {
  return withoutBrackets(endpoint)
    .replace(/^http:\/\//, '')
    .replace(/^localhost:/, '127.0.0.1:')
    .replace(/\/$/, '');
}

/** Drops leading zeros, as etcd does when it prints ids. */
function shortHex(id: string): string {
  return id.replace(/^0+(?=.)/, '');
}
