/**
 * Rewrites pipelines such as `watch k | grep x`. A just-bash pipe passes output on only after its command has exited, so the
 * rewritten script starts the streaming command and runs the rest of the pipeline for each batch of lines.
 */
import type { CommandNode, PipelineNode, SimpleCommandNode, StatementNode } from 'just-bash';
import { endlessCommand } from '../../console/index.ts';
import { isWatchUtility } from './disambiguateWatch.ts';
import { findExecCommand } from './execCommand.ts';
import { command, lastStatus, literalOf, pipeline, type Redirection, statement, word, wordsOf } from './syntaxTree.ts';
import { linesOfHead } from './trackRedirections.ts';
import { PRINT_EVENT_ARGS } from './watchEventVariables.ts';

/** The internal commands that the rewritten pipeline calls. */
export const STREAM_COMMANDS = {
  begin: '__begin_flow',
  more: '__more',
  lines: '__lines',
  /** The downstream loop has read the whole batch. */
  drained: '__dry',
  head: '__head',
  /** Runs a watch's command for each event. */
  execForEvents: '__react',
  /** The downstream `grep` has matched. */
  matched: '__matched',
  /** Exits with the code of the whole pipeline. */
  endStream: '__end_stream',
} as const;

/** The name of a command that runs until it is interrupted; undefined for any other. */
export function streamingCommandName(command: SimpleCommandNode): string | undefined {
  const all = wordsOf(command);
  // `$ETCDCTL watch k`
  const words = (all[0] === '?' ? all.slice(1) : all).map((each) => (each === '?' ? 'x' : each));
  // The gateway's watch prints a line for each answer.
  const [name, ...args] = words;
  if (name === 'curl' && args.some((arg) => /\/v3\/watch$/.test(arg)) && !args.some((arg) => /^(?:-m\d*|--max-time.*)$/.test(arg)))
    return 'curl';
  if (name === 'watch' && isWatchUtility(args)) return undefined;
  return endlessCommand(name === 'etcdctl' ? args : words);
}

/**
 * The pipeline as a loop over batches; undefined if it does not stream, or a later stage needs all its input.
 * @param isCaptured the pipeline's own output is captured
 * @param isKnown see {@link findExecCommand}
 */
export function rewriteStream(
  { commands, pipeStderr }: PipelineNode,
  isCaptured: boolean,
  isKnown: (name: string) => boolean,
): CommandNode | undefined {
  const [first, ...others] = commands;
  if (first?.type !== 'SimpleCommand' || streamingCommandName(first) === undefined) return undefined;
  const intoFile = first.redirections.filter(isOutput);
  const downstream: CommandNode[] = [...others];
  if (intoFile.length > 0) {
    if (others.length > 0) return undefined;
    downstream.push({ ...command('cat'), redirections: intoFile });
  }
  const last = downstream.at(-1);
  if (last === undefined || !downstream.every((each, at) => readsLines(each, at === downstream.length - 1))) return undefined;
  const lines = linesOfHead(last);
  const stopsAtMatch = last.type === 'SimpleCommand' && /^grep( .*)? -\w*(?:q|m ?1)\b/.test(wordsOf(last).join(' '));
  if (isCaptured && lines === undefined && !stopsAtMatch) return undefined;
  if (lines !== undefined) downstream.splice(-1, 1, command(STREAM_COMMANDS.head, String(lines)));

  const isLoop = last.type === 'While';
  const isGrep = last.type === 'SimpleCommand' && /^[ef]?grep$/.test(literalOf(last.name) ?? '');
  const isMerged = pipeStderr?.[0] === true || mergesErrors(first.redirections);
  const errors = first.redirections.filter(({ fd }) => fd === 2);
  const more = { ...command(STREAM_COMMANDS.more, isLoop ? 'loop' : ''), redirections: errors };
  const truncations = [more, ...downstream].flatMap(appendOnly);
  if (isLoop) reportEndOfBatch(last.condition);
  const words = first.name === null ? first.args : [first.name, ...first.args];
  const dashes = execSeparatorIndex(first, isKnown);
  const execStage =
    dashes === undefined
      ? []
      : [{ ...command(STREAM_COMMANDS.execForEvents), args: words.slice(dashes + 1), redirections: errors }];
  const batch = pipeline(command(STREAM_COMMANDS.lines), ...execStage, ...downstream);
  const source: SimpleCommandNode = {
    ...first,
    name: command(STREAM_COMMANDS.begin).name,
    args: [
      word(isMerged ? 'merged' : 'separate'),
      ...words.slice(0, dashes),
      ...(dashes === undefined ? [] : PRINT_EVENT_ARGS.map(word)),
    ],
    redirections: first.redirections.filter((each) => !isOutput(each)),
  };
  const matched = pipeline(command(STREAM_COMMANDS.matched, stopsAtMatch ? 'stop' : ''));
  const loop: CommandNode = {
    type: 'While',
    condition: [statement(pipeline(more))],
    body: [isGrep ? statement([batch, matched, pipeline(command(':'))], ['&&', '||']) : statement(batch)],
    redirections: [],
  };
  const reader = intoFile.length > 0 ? 'file' : isGrep ? 'grep' : '';
  const end = { ...command(STREAM_COMMANDS.endStream), args: [lastStatus(), word(reader)] };
  const body = [...truncations, ...[source, loop, end].map((each) => statement(pipeline(each)))];
  return { type: 'Subshell', body, redirections: [] };
}

/** Whether `2>&1` follows all other redirections of stdout and stderr. */
function mergesErrors(redirections: readonly Redirection[]): boolean {
  const last = redirections.filter((each) => each.fd === 2 || isOutput(each)).at(-1);
  return last?.operator === '>&' && last.target.type === 'Word' && literalOf(last.target) === '1';
}

/** The position of `--` in `watch k -- CMD`, if CMD needs the shell. */
function execSeparatorIndex(command: SimpleCommandNode, isKnown: (name: string) => boolean): number | undefined {
  const words = wordsOf(command);
  return findExecCommand(words[0] === 'etcdctl' ? words.slice(1) : words, isKnown)?.kind === 'watch'
    ? words.indexOf('--')
    : undefined;
}

function isOutput({ operator, fd }: Redirection): boolean {
  return (operator === '>' || operator === '>>' || operator === '>|') && (fd ?? 1) === 1;
}

/** Whether a command can process its input in batches of lines. */
function readsLines(reader: CommandNode, isLast: boolean): boolean {
  if (reader.type === 'While') return isLast;
  if (reader.type !== 'SimpleCommand') return false;
  const [name = '', ...args] = wordsOf(reader);
  const all = args.join(' ');
  switch (name) {
    case 'cat':
    case 'tee':
    case 'cut':
    case 'tr':
    case 'rev':
    case 'fold':
    case 'expand':
      return true;
    case 'head':
      return isLast && linesOfHead(reader) !== undefined;
    case 'grep':
    case 'egrep':
    case 'fgrep':
      return !/(?:^| )-\w*[cABCLl]|--count/.test(all) && (isLast || !/(?:^| )-\w*[qm]/.test(all));
    case 'jq':
      return !/(?:^| )(?:-\w*[sn]|--slurp|--null-input)/.test(all);
    case 'sed':
      // An address counts lines from the first.
      return !/(?:^|[ ;{])(?:\d|\$)/.test(all);
    case 'awk':
      return !/\bEND\b|\bNR *[=<>!]/.test(all);
    case 'xargs':
      return /(?:^| )-\w*[nIL]/.test(all);
    default:
      return false;
  }
}

/**
 * Makes a command append to the files that it would overwrite for each batch.
 * @returns statements that truncate them once
 */
function appendOnly(writer: CommandNode): StatementNode[] {
  if (writer.type === 'FunctionDef') return [];
  const truncations: StatementNode[] = [];
  const truncate = (target: Redirection['target']): void => {
    const noOp: SimpleCommandNode = {
      ...command(':'),
      redirections: [{ type: 'Redirection', fd: null, operator: '>', target }],
    };
    truncations.push(statement(pipeline(noOp)));
  };
  for (const each of writer.redirections)
    if (each.operator === '>' || each.operator === '>|') {
      truncate(each.target);
      each.operator = '>>';
    }
  if (writer.type === 'SimpleCommand') {
    const [name, ...args] = wordsOf(writer);
    if (name === 'tee' && !args.some((arg) => /^(?:-\w*a|--append)/.test(arg))) {
      for (const [at, arg] of writer.args.entries()) if (!args[at]?.startsWith('-')) truncate(arg);
      writer.args.unshift(word('-a'));
    }
  }
  return truncations;
}

/** `while read l` continues with the next batch; only a `break` ends it. */
function reportEndOfBatch(condition: StatementNode[]): void {
  const last = condition.at(-1);
  if (last === undefined) return;
  last.pipelines.push(pipeline(command(STREAM_COMMANDS.drained)));
  last.operators.push('||');
}
