/** Reads and validates a session file (tests/recorded/etcdctl/README.md). Errors name the path of the field. */
import { optionsError } from '../../engine/server/index.ts';
import { dictionary, flag, integer, type Json, list, optional, required, word } from '../../runs/index.ts';
import { readJson } from '../shared/readInputFiles.ts';
import { anyJson, byType, createReader, orDefault, type Reader, string } from './sessionFieldReader.ts';

/** Which members a command talks to. */
export type EndpointChoice = string | number | undefined;

export type FaultVerb = 'pause' | 'resume' | 'kill' | 'start';

/** Variable → regular expression with one group. */
export type Capture = Readonly<Record<string, RegExp>>;

interface CommandFields {
  readonly args: readonly string[];
  /** Initial standard input. */
  readonly stdin: string;
  readonly env: Readonly<Record<string, string>>;
  readonly endpoints: EndpointChoice;
  readonly capture: Capture;
  readonly note: string | undefined;
}

export type TranscriptStep =
  | (CommandFields & {
      readonly type: 'run';
      readonly timed: boolean;
      readonly timeoutMs: number;
      readonly retry: number;
    })
  | (CommandFields & {
      readonly type: 'start';
      readonly name: string;
      readonly stdinOpen: boolean;
      readonly waitMs: number;
    })
  | { readonly type: 'write'; readonly name: string; readonly stdin: string; readonly waitMs: number }
  | {
      readonly type: 'stop';
      readonly name: string;
      readonly signal: string;
      readonly waitMs: number;
      readonly closeStdin: boolean;
      readonly timeoutMs: number;
    }
  | { readonly type: 'await'; readonly name: string; readonly waitMs: number; readonly timeoutMs: number }
  | { readonly type: 'sleep'; readonly ms: number }
  | { readonly type: 'fault'; readonly members: readonly number[] | 'leader' | 'followers'; readonly verb: FaultVerb }
  | {
      readonly type: 'http';
      readonly method: string;
      readonly path: string;
      readonly body: string | undefined;
      readonly headers: Readonly<Record<string, string>>;
      /** Value of the `Authorization` header. */
      readonly token: string | undefined;
      /** A streaming response is cut off after this time; undefined for an ordinary request. */
      readonly streamMs: number | undefined;
      readonly capture: Capture;
    };

/** A session, ready to play. */
export interface Session {
  /** Path of the file, for error messages. */
  readonly file: string;
  /** '' where the file gives none. */
  readonly name: string;
  /** 1 to 9. */
  readonly members: number;
  /** Backend quota in bytes; undefined for the default. */
  readonly quota: number | undefined;
  /** etcd's --auth-token, with the key inline (`ServerOptions.authToken`); undefined for the default. */
  readonly authToken: string | undefined;
  readonly steps: readonly TranscriptStep[];
  /** One line for each field or step that has no effect. */
  readonly warnings: readonly string[];
}

/** A wait or timeout in ms, up to a day. */
const duration = integer(0, 24 * 3_600_000);
const MAX_REPEATED_CHARACTERS = 100_000_000;
const anyList = list(anyJson, { most: Number.POSITIVE_INFINITY });
const stringsByName = orDefault(dictionary(string), {});

/** The fields that decide the type of a step. */
const STEP_KEYS = ['args', 'write', 'stop', 'await', 'sleepMs', 'member', 'http'];

/** Reads a session file. Throws a `UsageError` with the file and the path of the invalid field. */
export function readSession(file: string): Session {
  const warnings: string[] = [];
  const reader = createReader(file, readJson(file) as Json, warnings); // the result of JSON.parse
  const session = reader.read({
    members: required(integer(1, 9)),
    steps: required(anyList),
    quota: optional(integer(1, Number.MAX_SAFE_INTEGER)),
    authToken: optional(string),
    name: orDefault(string, ''),
  });
  const { members, authToken } = session;
  const error = optionsError(authToken === undefined ? {} : { authToken });
  if (error !== undefined) reader.at('authToken').reject(`is not what --auth-token takes: ${error}`);
  const started = new Set<string>();
  const steps = session.steps.map((_, i) => {
    const step = readStep(reader.at('steps').at(i), members);
    if (step.type === 'start') started.add(step.name);
    else if ('name' in step && !started.has(step.name))
      warnings.push(`${file}: steps[${i}] has no effect: no earlier step starts "${step.name}" in the background`);
    return step;
  });
  return { ...session, file, steps, warnings };
}

function readStep(step: Reader, members: number): TranscriptStep {
  const has = (name: string) => step.at(name).json !== undefined;
  const memberIndex = integer(0, members - 1);
  const waitMs = orDefault(duration, 300);
  const timeoutMs = orDefault(duration, 8_000);
  if (has('sleepMs')) return { type: 'sleep', ms: step.read({ sleepMs: required(duration) }).sleepMs };
  if (has('member')) {
    const indexes = list(memberIndex, { most: Number.POSITIVE_INFINITY });
    const { member, do: verb } = step.read({
      do: required(word('pause', 'resume', 'kill', 'start')),
      member: required(byType(word('leader', 'followers'), memberIndex, indexes)),
    });
    return { type: 'fault', members: typeof member === 'number' ? [member] : member, verb };
  }
  if (has('http')) {
    const { capture } = step.read({ http: required(anyJson), capture: stringsByName });
    return readHttp(step.at('http'), compileCapture(step, capture));
  }
  if (has('write')) {
    const { write: name, ...rest } = step.read({ write: required(string), stdin: required(string), waitMs });
    return { type: 'write', name, ...rest };
  }
  if (has('stop')) {
    const fields = { signal: orDefault(string, 'SIGINT'), closeStdin: orDefault(flag, false), waitMs, timeoutMs };
    const { stop: name, ...rest } = step.read({ stop: required(string), ...fields });
    return { type: 'stop', name, ...rest };
  }
  if (has('await')) {
    const { await: name, ...rest } = step.read({ await: required(string), waitMs, timeoutMs });
    return { type: 'await', name, ...rest };
  }
  if (has('args')) return readCommand(step, members);
  step.read(Object.fromEntries(STEP_KEYS.map((key) => [key, optional(anyJson)]))); // rejects a misspelled key
  return step.reject(`is none of ${STEP_KEYS.join(', ')}`);
}

function readCommand(step: Reader, members: number): TranscriptStep {
  const common = {
    args: required(list(string, { most: Number.POSITIVE_INFINITY })),
    stdin: orDefault(string, ''),
    stdinRepeat: optional(anyList),
    env: stringsByName,
    endpoints: optional(byType(string, integer(0, members - 1))),
    capture: stringsByName,
    note: optional(string),
    background: orDefault(flag, false),
  };
  const inBackground = { name: required(string), stdinOpen: orDefault(flag, false), waitMs: orDefault(duration, 400) };
  const inForeground = {
    timed: orDefault(flag, false),
    timeoutMs: orDefault(duration, 20_000),
    retry: orDefault(integer(0, 1_000), 0),
  };
  const {
    background: _,
    stdinRepeat,
    ...command
  } = step.at('background').json === true
    ? { type: 'start' as const, ...step.read({ ...common, ...inBackground }) }
    : { type: 'run' as const, ...step.read({ ...common, ...inForeground }) };
  const repeated = stdinRepeat === undefined ? '' : expandRepeat(step.at('stdinRepeat'), stdinRepeat);
  return { ...command, stdin: command.stdin + repeated, capture: compileCapture(step, command.capture) };
}

function expandRepeat(repeat: Reader, { length }: readonly Json[]): string {
  if (length !== 2) return repeat.reject('is not [text, times]');
  const text = repeat.at(0).parse(string);
  const times = repeat.at(1).parse(integer(0, 10_000_000));
  return text.length * times > MAX_REPEATED_CHARACTERS ? repeat.reject('is more than 100 million characters') : text.repeat(times);
}

function compileCapture(step: Reader, patterns: Readonly<Record<string, string>>): Capture {
  const compile = (name: string, pattern: string) => {
    try {
      return new RegExp(pattern, 'm');
    } catch {
      return step.at('capture').at(name).reject('is not a regular expression');
    }
  };
  return Object.fromEntries(Object.entries(patterns).map(([name, pattern]) => [name, compile(name, pattern)]));
}

function readHttp(http: Reader, capture: Capture): TranscriptStep {
  const { body, raw, ...request } = http.read({
    method: orDefault(string, 'POST'),
    path: required(string),
    body: optional(anyJson),
    raw: orDefault(flag, false),
    headers: stringsByName,
    token: optional(string),
    streamMs: optional(duration),
  });
  const text = body === undefined ? undefined : raw ? http.at('body').parse(string) : JSON.stringify(body);
  return { type: 'http', ...request, body: text, capture };
}
