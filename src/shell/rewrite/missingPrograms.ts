/**
 * Finds where the output of a missing program would silently become an empty value. Two uses are harmless: output to the terminal,
 * where the error is visible, and the name of a container, as in `kubectl exec $(kubectl get pod …) -- etcdctl …`, which is dropped
 * anyway.
 */
import type { CommandNode, PipelineNode, ScriptNode, SimpleCommandNode, StatementNode, WordNode } from 'just-bash';
import { COMMAND_NAMES, formatMissingProgram, type Hint, hintForProgram } from '../../console/index.ts';
import { type AnalysisContext, CONTAINER_TOOLS, collectFunctions, isMissing, type ScriptError } from './analysisContext.ts';
import { normalizeInvocation } from './normalizeInvocation.ts';
import { isNode, lineOf, literalOf, type Redirection, type TreeNode, type VariableAssignment, wordsOf } from './syntaxTree.ts';

/** Why a value is empty. */
interface Cause {
  /** The shell's error message for the program. */
  readonly text: string;
  /** The variable or file that carried the value from an earlier command. */
  readonly via: string | undefined;
  readonly hint: Hint | undefined;
  readonly args?: readonly string[];
  /** The program prints container names, which a variable may hold. */
  readonly printsContainerNames: boolean;
}

/** The variables (as `$NAME`) and files (by path) that were left empty, with the cause. */
export type MissingValues = Map<string, Cause>;

/** A destination of output; it is called if that output is missing. */
type Sink = (cause: Cause) => void;

/** The terminal, where the user sees the error. */
const TERMINAL: Sink = () => {};

/** Commands that act on their input; all others pass it on. */
const INPUT_CONSUMERS: ReadonlySet<string> = new Set([
  ...['etcdctl', 'curl', 'xargs', 'bash', 'sh', 'source', '.', 'eval', 'read', 'mapfile', 'readarray'],
  ...COMMAND_NAMES,
]);
const DECLARATION = /^(?:export|local|declare|typeset|readonly)$/;
/** After `||`, these provide no fallback value. */
const NO_OUTPUT = /^(?:true|false|:|exit|return|break|continue)$/;
/** Limits how many function calls are followed, so that recursion ends. */
const MAX_CALLS = 500;

/**
 * @param missingValues from earlier commands; changed in place
 * @returns the first value that would be empty
 */
export function findMissingValue(
  script: ScriptNode,
  context: AnalysisContext,
  missingValues: MissingValues,
): ScriptError | undefined {
  const defined = new Set<string>();
  collectFunctions(script, defined);
  const isUnavailable = (name: string) => !defined.has(name) && isMissing(name, context);
  const functions = new Map<string, CommandNode>();
  const errors: ScriptError[] = [];
  let callsLeft = MAX_CALLS;
  /** The enclosing command's line, because a substitution numbers its own lines. */
  let line = 1;
  let depth = 0;

  const asValue: Sink = ({ via, text, hint }) => {
    errors.push({ text: via === undefined ? text : `${via}: ${text}`, hint, line });
  };

  const visit = (node: unknown, sink: Sink): void => {
    if (Array.isArray(node)) for (const item of node) visit(item, sink);
    else if (isNode(node)) visitNode(node, sink);
    else if (typeof node === 'object' && node !== null) visit(Object.values(node), sink);
  };

  const visitNode = (node: TreeNode, sink: Sink): void => {
    switch (node.type) {
      case 'Statement':
        if (depth === 0) line = lineOf(node);
        visit(node.pipelines, hasFallback(node) ? TERMINAL : sink);
        return;
      case 'Pipeline':
        visitPipeline(node, sink);
        return;
      case 'SimpleCommand':
        visitSimple(node, sink);
        return;
      case 'FunctionDef':
        functions.set(node.name, node.body);
        visit(node.body, TERMINAL);
        return;
      case 'For':
        visit(node.words, asValue);
        missingValues.delete(`$${node.variable}`);
        visit(node.body, outputOf(node.redirections, sink));
        return;
      case 'Case':
        visit(node.word, asValue);
        visit(node.items, outputOf(node.redirections, sink));
        return;
      case 'ConditionalCommand':
      case 'ArithmeticCommand':
        visit(node.expression, asValue);
        return;
      case 'CommandSubstitution':
      case 'ProcessSubstitution':
        depth++;
        visit(node.body, sink);
        depth--;
        return;
      case 'ParameterExpansion':
      case 'ArithVariable': {
        const cause = missingValues.get(`$${node.type === 'ArithVariable' ? node.name : node.parameter}`);
        const operation = node.type === 'ArithVariable' ? null : node.operation;
        if (cause !== undefined && !hasDefault(operation)) sink(cause);
        visit(operation, sink);
        return;
      }
      default: {
        // Compound commands have redirections.
        const { redirections = [], ...parts } = node as { readonly redirections?: readonly Redirection[] };
        visit(Object.values(parts), outputOf(redirections, sink));
      }
    }
  };

  const visitPipeline = ({ commands }: PipelineNode, sink: Sink): void => {
    for (const each of commands) {
      if (each.type === 'SimpleCommand') normalizeInvocation(each);
      for (const { operator, target } of each.redirections)
        if (operator === '>' && target.type === 'Word') missingValues.delete(pathOf(target));
    }
    const sinks = [sink];
    for (const each of commands.slice(1).reverse()) sinks.unshift(readBy(each, sinks[0] ?? sink));
    for (const [at, each] of commands.entries()) {
      if (each.type !== 'SimpleCommand') visitInput(each.redirections, asValue);
      visit(each, sinks[at] ?? sink);
    }
  };

  const visitInput = (redirections: readonly Redirection[], read: Sink): void => {
    for (const { operator, fd, target } of redirections) {
      if (!operator.startsWith('<') || (fd ?? 0) !== 0) continue;
      const cause = operator === '<' && target.type === 'Word' ? fileOf(target) : undefined;
      if (cause !== undefined) read(cause);
      visit(target, read);
    }
  };

  const visitSimple = (node: SimpleCommandNode, sink: Sink): void => {
    const output = outputOf(node.redirections, sink);
    const name = literalOf(node.name) ?? '';
    visitInput(node.redirections, readBy(node, output));
    for (const each of node.assignments) visitAssignment(each);
    const isProgramMissing = name !== '' && isUnavailable(name);
    const body = functions.get(name);
    for (const [at, arg] of node.args.entries()) {
      const [, variable, added] = /^([A-Za-z_]\w*)(\+?)=/.exec(leadingLiteral(arg)) ?? [];
      if (variable !== undefined && DECLARATION.test(name))
        visitAssignment({ type: 'Assignment', name: variable, value: arg, append: added === '+', array: null });
      else if (isProgramMissing) visit(arg, TERMINAL);
      else if (name === 'echo' || name === 'printf') visit(arg, output);
      // `eval $(minikube docker-env)` only says where containers run.
      else if (name === 'eval') visit(arg, (cause) => !cause.printsContainerNames && asValue(cause));
      else if (name === 'etcdctl' && isAddress(node.args, at)) visit(arg, TERMINAL);
      // `kill -9 $(pgrep -f n3)` names its member in the substitution.
      else if (name === 'kill')
        visit(arg, (cause) => asValue({ ...cause, hint: hintForProgram([...wordsOf(node), ...(cause.args ?? [])]) }));
      else visit(arg, asValue);
      const file = INPUT_CONSUMERS.has(name) || isProgramMissing ? undefined : fileOf(arg);
      if (file !== undefined) output(file);
    }
    if (body !== undefined && callsLeft-- > 0) visit(body, output);
    if (isProgramMissing)
      output({
        text: commandText(node),
        via: undefined,
        hint: hintFor(node),
        args: wordsOf(node).slice(1),
        printsContainerNames: CONTAINER_TOOLS.test(name),
      });
    else if (isUnsupportedOpenssl(node))
      output({ text: OPENSSL_UNSUPPORTED, via: undefined, hint: undefined, printsContainerNames: false });
  };

  const visitAssignment = ({ name, value, array, append }: VariableAssignment): void => {
    const causes: Cause[] = [];
    visit([value, array], (cause) => causes.push(cause));
    const [cause] = causes;
    if (cause !== undefined && !cause.printsContainerNames) asValue(cause);
    if (cause !== undefined) missingValues.set(`$${name}`, { ...cause, via: `$${name}` });
    else if (!append) missingValues.delete(`$${name}`);
  };

  /** The destination of a command's input. */
  const readBy = (reader: CommandNode, sink: Sink): Sink => {
    const name = reader.type === 'SimpleCommand' ? literalOf(reader.name) : undefined;
    if (reader.type !== 'SimpleCommand' || name === undefined || INPUT_CONSUMERS.has(name) || functions.has(name)) return asValue;
    if (isUnavailable(name)) return TERMINAL;
    const output = outputOf(reader.redirections, sink);
    if (name !== 'tee') return output;
    return (cause) => {
      for (const arg of reader.args) intoFile(arg)(cause);
      output(cause);
    };
  };

  /** The destination of stdout after redirections. */
  const outputOf = (redirections: readonly Redirection[], sink: Sink): Sink => {
    let output = sink;
    for (const { operator, fd, target } of redirections) {
      if (operator.startsWith('<') || (fd ?? 1) !== 1 || target.type !== 'Word') continue;
      output = operator === '>&' ? TERMINAL : intoFile(target);
    }
    return output;
  };

  const fileOf = (word: WordNode): Cause | undefined => (missingValues.size === 0 ? undefined : missingValues.get(pathOf(word)));

  const intoFile = (target: WordNode): Sink => {
    const path = pathOf(target);
    return path === '/dev/null' ? TERMINAL : (cause) => missingValues.set(path, { ...cause, via: literalOf(target) ?? 'file' });
  };

  visit(script, TERMINAL);
  return errors[0];
}

/** `$(uuidgen || echo none)` has a fallback. */
function hasFallback({ operators, pipelines }: StatementNode): boolean {
  const [last, ...others] = pipelines.at(-1)?.commands ?? [];
  if (operators.at(-1) !== '||' || last?.type !== 'SimpleCommand') return false;
  return others.length > 0 || (!NO_OUTPUT.test(literalOf(last.name) ?? '') && last.redirections.length === 0);
}

/** `${POD:-etcd-0}`. */
function hasDefault(operation: object | null): boolean {
  return operation !== null && 'type' in operation && /^(?:DefaultValue|AssignDefault|ErrorIfUnset)$/.test(String(operation.type));
}

/** `--endpoints=http://$IP:2379`: an empty host means the default member. */
function isAddress(args: readonly WordNode[], at: number): boolean {
  const arg = args[at];
  if (arg === undefined || !(leadingLiteral(arg).startsWith('--endpoints=') || literalOf(args[at - 1]) === '--endpoints'))
    return false;
  const parts = arg.parts.flatMap((part) => (part.type === 'DoubleQuoted' ? part.parts : [part]));
  return parts.every((part, place) => {
    const next = parts[place + 1];
    return part.type === 'Literal' || (next?.type === 'Literal' && /^:\d/.test(next.value));
  });
}

const OPENSSL_UNSUPPORTED = 'openssl: only openssl rand -hex N and openssl rand -base64 N are here';

function isUnsupportedOpenssl({ name, args }: SimpleCommandNode): boolean {
  return literalOf(name) === 'openssl' && literalOf(args[0]) !== 'rand';
}

/** The error message without the `bash:` prefix. */
function commandText(node: SimpleCommandNode): string {
  return formatMissingProgram(wordsOf(node)).replace(/^bash: |\n$/g, '');
}

/** Omits the hint that the members already run, which does not explain an empty value. */
function hintFor(node: SimpleCommandNode): Hint {
  const hint = hintForProgram(wordsOf(node));
  return hint.code === 'notHere' ? { ...hint, shownBy: undefined } : hint;
}

function leadingLiteral({ parts: [first] }: WordNode): string {
  return first?.type === 'Literal' ? first.value : '';
}

/** A path with expansions is identified by its syntax. */
function pathOf(target: WordNode): string {
  return literalOf(target) ?? JSON.stringify(target.parts);
}
