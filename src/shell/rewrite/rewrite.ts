/**
 * The main rewriting pass over a script's syntax tree: marks redirections, inserts internal commands and finds unsupported
 * constructs.
 */
import type { CommandNode, PipelineNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from 'just-bash';
import { type Hint, isHostProgram } from '../../console/index.ts';
import { checkBuiltinOptions } from '../utilities/options.ts';
import { type AnalysisContext, CONTAINER_TOOLS, collectFunctions, isMissing, type ScriptError } from './analysisContext.ts';
import { rewriteArithmetic } from './arithmetic.ts';
import { openForLocks } from './flockDescriptors.ts';
import { hoistSubstitutions } from './hoistSubstitutions.ts';
import { normalizeInvocation } from './normalizeInvocation.ts';
import { rewriteStream, STREAM_COMMANDS, streamingCommandName } from './streamingPipelines.ts';
import {
  assign,
  type BraceItem,
  command,
  isNode,
  lineOf,
  literalOf,
  pipeline,
  type Redirection,
  statement,
  type TreeNode,
  word,
  wordsOf,
} from './syntaxTree.ts';
import {
  appendAssignment,
  linesOfHead,
  markStreams,
  redirected,
  SHELL,
  STREAMS_VARIABLE,
  type Streams,
  TERMINAL,
  TRACED,
} from './trackRedirections.ts';

/** The internal commands that a rewritten script calls. */
export const INTERNAL_COMMANDS = {
  ...STREAM_COMMANDS,
  begin: '__begin',
  beginStream: STREAM_COMMANDS.begin,
  end: '__end',
  missing: '__missing',
  /** Like `missing`, but exits with 0. */
  unneeded: '__unneeded',
  /** Prints its argument as an error, and exits with 2. */
  usageError: '__usage_error',
  iteration: '__turn',
  clock: '__clock',
  job: '__job',
  wait: '__wait',
  /** `export -f`. */
  exportFunction: '__share',
  seconds: '__seconds',
  random: '__random',
  look: '__look',
  /** Runs the EXIT traps of subshells that have ended. */
  left: '__left',
  /** Reports that descriptors above 2 were closed. */
  closed: '__closed',
  /** Rewrites what `eval` and `source` are about to read. */
  text: '__text',
  file: '__file',
} as const;

/** Stands for `$!`. */
export const LAST_JOB = '__last_job';

type Operation = Extract<WordNode['parts'][number], { readonly type: 'ParameterExpansion' }>['operation'];

/** Builtins that get no stream letters: their output needs no streaming, and they would keep a prefix variable. */
const SILENT = new Set('local declare typeset export readonly return break continue exit shift unset set let'.split(' '));

/**
 * @param jobs receives the background statements; `__job N` starts the Nth
 * @returns the first unsupported construct
 */
export function rewrite(script: ScriptNode, context: AnalysisContext, jobs: StatementNode[] = []): ScriptError | undefined {
  const defined = new Set<string>();
  const scriptErrors: ScriptError[] = [];
  let subshells = 0;
  /** Commands that `withInternalCommands` has already wrapped. */
  const wrapped = new Set<CommandNode>();
  /** The current command's line; `outerLine` is the enclosing command's, because a substitution numbers its own lines. */
  let line = 1;
  let outerLine: number | undefined;

  const visit = (node: unknown, streams: Streams): void => {
    if (Array.isArray(node)) for (const item of node) visit(item, streams);
    else if (isNode(node)) visitNode(node, streams);
    else if (typeof node === 'object' && node !== null) visitParts(node, streams);
  };

  const visitNode = (node: TreeNode, streams: Streams): void => {
    switch (node.type) {
      case 'Statement':
        if (node.background) startInBackground(node, streams);
        else visitParts(node, streams);
        return;
      case 'Pipeline':
        visitPipeline(node, streams);
        return;
      case 'SimpleCommand':
        visitSimple(node, streams, undefined);
        return;
      case 'CommandSubstitution':
      case 'ProcessSubstitution': {
        const before = outerLine;
        outerLine ??= line;
        visitParts(node, { ...streams, output: true });
        outerLine = before;
        return;
      }
      case 'Subshell': {
        visitParts(node, redirected(streams, node.redirections));
        node.body.unshift(statement(pipeline(assign([appendAssignment(SHELL, `${++subshells}.`)]))));
        return;
      }
      case 'ParameterExpansion':
        if (node.parameter === '!') node.parameter = LAST_JOB;
        rewriteClockVariable(node);
        break;
      case 'ArithmeticExpression':
        // Otherwise just-bash would parse the text again and ignore the rewritten tree.
        if (/SECONDS|EPOCH|RANDOM|\$\(|`/.test(node.originalText ?? '')) node.originalText = '';
        break;
      case 'ArithVariable':
        if (CLOCK_VARIABLES.has(node.name))
          Object.assign(node, { type: 'ArithCommandSubst', command: CLOCK_VARIABLES.get(node.name)?.join(' ') });
        else return;
        break;
      case 'Assignment':
        // Assigning to SECONDS restarts the count from that value.
        if (node.name === 'SECONDS' && node.value !== null)
          Object.assign(node, { name: '__since', value: substitution(INTERNAL_COMMANDS.seconds, [node.value]) });
        break;
      case 'BraceExpansion':
        if (node.items.some(isUnsafeRange))
          scriptErrors.push({ text: 'a range of integers beyond 2^53 is not supported in this shell', hint: undefined, line });
        else node.items = node.items.flatMap(splitRange);
        break;
      case 'FunctionDef':
        // A function's streams are its caller's.
        visit(node.body, { ...TERMINAL, isKnown: false });
        return;
      case 'For':
        // Without a word list, just-bash would split the positional parameters.
        node.words ??= [{ type: 'Word', parts: [{ type: 'DoubleQuoted', parts: [ALL_ARGUMENTS] }] }];
        visitLoop(node, streams);
        return;
      case 'While':
      case 'Until':
        visitLoop(node, streams);
        return;
      default:
    }
    visitParts(node, 'redirections' in node ? redirected(streams, node.redirections) : streams);
  };

  const visitLoop = (node: Extract<CommandNode, { readonly type: 'For' | 'While' | 'Until' }>, streams: Streams): void => {
    visitParts(node, redirected(streams, node.redirections));
    node.body.unshift(statement(pipeline(command(INTERNAL_COMMANDS.iteration))));
  };

  const visitParts = (node: object, streams: Streams): void => {
    for (const part of Object.values(node)) visit(part, streams);
  };

  const startInBackground = (node: StatementNode, streams: Streams): void => {
    const { sourceText = '' } = node;
    visit(node.pipelines, { ...streams, input: true, isFile: false });
    const number = jobs.push({ ...node, background: false }) - 1;
    const start = command(INTERNAL_COMMANDS.job, String(number), sourceText.replace(/\s*&\s*$/, ''));
    Object.assign(node, { background: false, operators: [], pipelines: [pipeline(start)] });
  };

  const visitPipeline = (node: PipelineNode, streams: Streams): void => {
    for (const each of node.commands) if (each.type === 'SimpleCommand') normalizeInvocation(each);
    // Drop the later stages: a grep would fail on the empty output.
    if (outerLine !== undefined && isUnneeded(node.commands[0])) node.commands.length = 1;
    const streamLoop = rewriteStream(node, streams.output, (name) => defined.has(name) || context.knows(name));
    if (streamLoop !== undefined) Object.assign(node, { commands: [streamLoop], pipeStderr: [] });
    const { commands, pipeStderr = [] } = node;
    for (const [at, command] of commands.entries()) {
      const each = wrapped.has(command) ? command : withInternalCommands(command);
      wrapped.add(command);
      commands[at] = each;
      const next = commands[at + 1];
      const commandStreams: Streams = {
        ...streams,
        input: streams.input || at > 0,
        isFile: streams.isFile && at === 0,
        output: streams.output || next !== undefined,
        errors: streams.errors || pipeStderr[at] === true,
      };
      const traced = each.type === 'SimpleCommand' ? splitTracing(each) : undefined;
      const hoisted = each.type === 'ArithmeticCommand' ? hoistSubstitutions(each, context.read) : [];
      if (traced !== undefined) commands[at] = traced;
      else if (hoisted.length > 0) {
        const body = [assign(hoisted), each].map((one) => statement(pipeline(one)));
        visit(body, commandStreams);
        commands[at] = { type: 'Group', body, redirections: [] };
      } else if (each.type === 'SimpleCommand') visitSimple(each, commandStreams, linesOfHead(next));
      else visit(each, commandStreams);
      commands[at] = reportClosedDescriptors(commands[at] ?? each);
    }
    if (node.timed === true) rewriteTimed(node);
  };

  /** `POD=$(kubectl get pod …)`: the name is not needed here, so the missing program must not trigger `set -e`. */
  const isUnneeded = (one: CommandNode | undefined): boolean => {
    const name = one?.type === 'SimpleCommand' ? literalOf(one.name) : undefined;
    return name !== undefined && CONTAINER_TOOLS.test(name) && !defined.has(name) && isMissing(name, context);
  };

  const visitSimple = (node: SimpleCommandNode, outer: Streams, head: number | undefined): void => {
    if (outerLine === undefined) line = lineOf(node);
    node.assignments.unshift(...hoistSubstitutions(node, context.read));
    const streams = redirected(outer, node.redirections);
    visitParts(node, outer);
    const reject = (text: string, hint?: Hint): void => {
      scriptErrors.push({ text, hint, line: outerLine ?? lineOf(node) });
    };
    const [called = '', ...args] = wordsOf(node);
    const usageError = defined.has(called) ? undefined : checkBuiltinOptions(called, args);
    if (usageError !== undefined) {
      node.name = word(INTERNAL_COMMANDS.usageError);
      node.args = [quotedWord(usageError.stderr.trim())];
    }
    const name = literalOf(node.name);
    if (name === 'export' && /^-\w*f/.test(literalOf(node.args[0]) ?? '')) node.name = word(INTERNAL_COMMANDS.exportFunction);
    if (name === 'eval') node.args = [substitution(INTERNAL_COMMANDS.text, node.args)];
    if (name === 'source' || name === '.') node.args.splice(0, 1, substitution(INTERNAL_COMMANDS.file, node.args.slice(0, 1)));
    if (streams.isKnown && !streams.input && readsKeyboard(node))
      reject(`${name} takes its input from a pipe or a file here, not what is typed`);
    const unsupportedSignal =
      name === 'trap' ? wordsOf(node).find((each, at) => at > 1 && /^(?:DEBUG|RETURN)$/.test(each)) : undefined;
    if (unsupportedSignal !== undefined) reject(`trap: ${unsupportedSignal} never comes here, EXIT, INT and ERR do`);
    if (name === 'exec' && node.args.length === 0 && node.redirections.some(({ fd }) => (fd ?? 1) < 3))
      reject('exec does not redirect what follows here: { COMMANDS; } > FILE does');
    if (name === undefined || SILENT.has(name)) {
      if (node.name === null || name !== undefined) return;
      // `$CMD get a`, `"$@"`: after an empty command name, just-bash splits the next word into name and arguments.
      node.args.unshift(node.name);
      node.name = {
        type: 'Word',
        parts: [{ type: 'ParameterExpansion', parameter: STREAMS_VARIABLE, operation: EXPAND_TO_EMPTY }],
      };
    } else if (/^\.{0,2}\//.test(name) && !/^(?:\/usr)?\/bin\//.test(name) && !isHostProgram(name)) {
      node.args.unshift(word(name));
      node.name = word('bash');
    } else if (name === 'wait') node.name = word(INTERNAL_COMMANDS.wait);
    else if (!defined.has(name) && isMissing(name, context)) {
      const missing = outerLine !== undefined && isUnneeded(node) ? INTERNAL_COMMANDS.unneeded : INTERNAL_COMMANDS.missing;
      node.args.unshift(word(name));
      node.name = word(missing);
    }
    const streamingName = outer.output && streams.output && head === undefined ? streamingCommandName(node) : undefined;
    if (streamingName !== undefined)
      reject(`${streamingName} does not end, and its output is waited for`, { code: 'endless', command: streamingName });
    markStreams(node, streams, head);
  };

  collectFunctions(script, defined);
  openForLocks(script);
  rewriteArithmetic(script, context.read);
  visit(script, TERMINAL);
  return scriptErrors[0];
}

/** `$@`. */
const ALL_ARGUMENTS = { type: 'ParameterExpansion', parameter: '@', operation: null } as const;

/** Variables that are computed on each use, with the command that computes them. */
const CLOCK_VARIABLES: ReadonlyMap<string, readonly [name: string, ...args: string[]]> = new Map([
  ['SECONDS', [INTERNAL_COMMANDS.seconds]],
  ['EPOCHSECONDS', ['date', '+%s']],
  ['EPOCHREALTIME', ['date', '+%s.%6N']],
  ['RANDOM', [INTERNAL_COMMANDS.random]],
]);

function rewriteClockVariable(node: Extract<TreeNode, { readonly type: 'ParameterExpansion' }>): void {
  const [name, ...args] = CLOCK_VARIABLES.get(node.parameter) ?? [];
  if (name === undefined || node.operation !== null) return;
  const body: ScriptNode = { type: 'Script', statements: [statement(pipeline(command(name, ...args)))] };
  Object.assign(node, { type: 'CommandSubstitution', body, legacy: false });
}

/** `${X+}`, which is empty whether or not X is set. */
const EXPAND_TO_EMPTY: Operation = { type: 'UseAlternative', word: { type: 'Word', parts: [] }, checkEmpty: false };

function quotedWord(value: string): WordNode {
  return { type: 'Word', parts: [{ type: 'SingleQuoted', value }] };
}

/** `"$(NAME ARGS)"`. */
function substitution(name: string, args: readonly WordNode[]): WordNode {
  const call: SimpleCommandNode = { ...command(name), args: [...args] };
  const body: ScriptNode = { type: 'Script', statements: [statement(pipeline(call))] };
  return { type: 'Word', parts: [{ type: 'DoubleQuoted', parts: [{ type: 'CommandSubstitution', body, legacy: false }] }] };
}

/** Adds internal commands around a command that just-bash handles incompletely. */
function withInternalCommands(one: CommandNode): CommandNode {
  const name = one.type === 'SimpleCommand' ? literalOf(one.name) : undefined;
  // Record the subshell's variables once more, for its trap.
  if (name === 'exit') return group(command(INTERNAL_COMMANDS.look), one);
  // `continue` resets the status to 0.
  if (name === 'continue') return group(command(':'), one);
  const hasTrap = one.type === 'Subshell' && JSON.stringify(one.body).includes('"value":"trap"');
  return hasTrap ? group(one, command(INTERNAL_COMMANDS.left)) : one;
}

function group(...commands: CommandNode[]): CommandNode {
  return { type: 'Group', body: commands.map((each) => statement(pipeline(each))), redirections: [] };
}

/** `( flock 200; … ) 200>FILE`: closing the descriptor releases the lock. */
function reportClosedDescriptors(node: CommandNode): CommandNode {
  const isExec = node.type === 'SimpleCommand' && literalOf(node.name) === 'exec' && node.args.length === 0;
  if (node.type === 'FunctionDef' || (node.type === 'SimpleCommand' && !isExec)) return node;
  const isClosed = ({ target }: Redirection) => target.type === 'Word' && /^-$/.test(literalOf(target) ?? '') === isExec;
  const closed = node.redirections.filter((each) => (each.fd ?? 0) > 2 && isClosed(each)).map(({ fd }) => String(fd));
  if (closed.length === 0) return node;
  return group(node, command(INTERNAL_COMMANDS.closed, ...closed));
}

/** `time` in virtual time: reads the clock before and after the pipeline. */
function rewriteTimed(node: PipelineNode): void {
  const inner: PipelineNode = { ...node, timed: false };
  const form = node.timePosix === true ? 'posix' : 'bash';
  const clockCall = (...args: string[]): StatementNode => statement(pipeline(command(INTERNAL_COMMANDS.clock, ...args)));
  const group: CommandNode = { type: 'Group', body: [clockCall(), statement(inner), clockCall(form)], redirections: [] };
  Object.assign(node, { timed: false, negated: false, commands: [group], pipeStderr: [] });
}

/**
 * `set -eux`: we trace commands ourselves, because just-bash would show the internal ones. Undefined if the command is not `set
 * -x`.
 */
function splitTracing(node: SimpleCommandNode): CommandNode | undefined {
  const [name, ...args] = wordsOf(node);
  const at = args.findIndex(
    (arg, place) => /^[-+]\w*x/.test(arg) || (arg === 'xtrace' && /^[-+]\w*o$/.test(args[place - 1] ?? '')),
  );
  if (name !== 'set' || at < 0) return undefined;
  const isLong = args[at] === 'xtrace';
  const isOn = (isLong ? args[at - 1] : args[at])?.startsWith('-') === true;
  const others = args.map((arg, place) => {
    if (place === at) return isLong ? '' : arg.replace('x', '');
    return isLong && place === at - 1 ? arg.slice(0, -1) : arg;
  });
  const remaining = others.filter((arg) => !/^[-+]?$/.test(arg));
  const assignment: SimpleCommandNode = { ...command(''), name: null };
  assignment.assignments.push({ type: 'Assignment', name: TRACED, value: word(isOn ? '1' : ''), append: false, array: null });
  const body = [statement(pipeline(assignment))];
  if (remaining.length > 0) body.push(statement(pipeline(command('set', ...remaining))));
  return { type: 'Group', body, redirections: [] };
}

/** just-bash silently truncates a range after 10,000 items. */
const MAX_RANGE_LENGTH = 10_000;

function isUnsafeRange(item: BraceItem): boolean {
  return item.type === 'Range' && [item.start, item.end].some((end) => typeof end === 'number' && !Number.isSafeInteger(end));
}

/** `{1..20000}` as `{1..10000}` and `{10001..20000}`. */
function splitRange(item: BraceItem): BraceItem[] {
  if (item.type !== 'Range' || typeof item.start !== 'number' || typeof item.end !== 'number') return [item];
  const { start, end } = item;
  const step = Math.max(1, Math.abs(item.step ?? 1)) * (end < start ? -1 : 1);
  const count = Math.floor((end - start) / step) + 1;
  if (count <= MAX_RANGE_LENGTH) return [item];
  return Array.from({ length: Math.ceil(count / MAX_RANGE_LENGTH) }, (_, at): BraceItem => {
    const first = start + at * MAX_RANGE_LENGTH * step;
    const last = at + 1 < count / MAX_RANGE_LENGTH ? first + (MAX_RANGE_LENGTH - 1) * step : end;
    const part: BraceItem = { type: 'Range', start: first, end: last, step };
    return { type: 'Word', word: { type: 'Word', parts: [{ type: 'BraceExpansion', items: [part] }] } };
  });
}

/** Commands that would read from the keyboard: `cat > f`, `read X`. */
function readsKeyboard({ name, args }: SimpleCommandNode): boolean {
  const called = literalOf(name);
  if (called === 'read' && args.some((arg) => literalOf(arg)?.startsWith('-u'))) return false;
  if (called === 'cat') return args.every((arg) => literalOf(arg)?.startsWith('-'));
  return called === 'read' || called === 'tee' || called === 'mapfile' || called === 'readarray';
}
