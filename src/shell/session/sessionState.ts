/**
 * The shell state that persists between lines (files, functions, arrays, working directory), and the syntax check of pasted text.
 */
import type { ScriptNode, SimpleCommandNode } from 'just-bash';
import { Bash, getCommandNames } from 'just-bash/browser';
import { type Bytes, octetsOf } from '../../base/index.ts';
import { COMMAND_NAMES, type PasteChecker, type SessionFileSystem, type SyntaxVerdict } from '../../console/index.ts';
import { readAliases } from '../rewrite/aliases.ts';
import { type AnalysisContext, collectFunctions, type ScriptError } from '../rewrite/analysisContext.ts';
import { findMissingValue, type MissingValues } from '../rewrite/missingPrograms.ts';
import { preprocessSource } from '../rewrite/preprocess.ts';
import { printScript } from '../rewrite/printScript.ts';
import { rewrite } from '../rewrite/rewrite.ts';
import { literalOf, nameOf } from '../rewrite/syntaxTree.ts';
import type { Clock } from '../system/clock.ts';
import { SHELL_BUILTINS, SHELL_PROGRAMS } from '../system/commandNames.ts';
import type { FileMirror } from '../system/fileMirror.ts';
import { Files } from '../system/fileSystem.ts';
import { largestHeadSize } from '../system/parseSize.ts';
import { HOME } from '../system/paths.ts';
import { TOOLS } from '../utilities/utilityTable.ts';
import { Locks } from './fileLocks.ts';
import { Jobs } from './jobs.ts';
import { Traps } from './traps.ts';

/** just-bash's error messages for incomplete input. */
const UNEXPECTED_EOF = /Expected (\w+), got EOF|got EOF|looking for matching [`'](.)/;
/** The closing word for each token that the parser can expect. */
const ENDINGS: Readonly<Record<string, string>> = { DONE: 'done', FI: 'fi', ESAC: 'esac', RBRACE: '}', RPAREN: ')' };
/** A sentinel appended to a text. The text is complete if the sentinel parses as a command of its own. */
const SENTINEL = '__behind';

/** Commands that can define functions which are known only at run time. */
const DEFINES_FUNCTIONS_AT_RUN_TIME = /(?:^|[\s;&|(])(?:source|\.|eval|alias)\s/;

/** The `set -o` options that persist between lines. */
const PERSISTENT_OPTIONS: ReadonlySet<string> = new Set(['errexit', 'pipefail', 'nounset', 'noglob', 'noclobber']);

/** The shell state that persists between scripts. */
export class SessionState {
  readonly clock: Clock;
  readonly fs: Files;
  readonly functions: Set<string>;
  readonly missingValues: MissingValues;
  /** Source text that restores the functions and open descriptors in the next script; `arrays` does so for arrays. */
  readonly definitions = new Map<string, string>();
  arrays = '';
  /** Variables declared with `-i`. */
  readonly integers = new Set<string>();
  /** The `set -o` options that are on. */
  options: readonly string[] = [];
  /** `set -x` is on. */
  isTraced = false;
  /** The virtual time at which `$SECONDS` was 0, in seconds. */
  secondsOrigin = 0;
  readonly jobs = new Jobs();
  readonly locks = new Locks();
  /** Functions exported to child shells with `export -f`. */
  readonly exportedFunctions = new Set<string>();
  readonly allTraps = new Traps();
  /** The traps of the prompt's own shell, by signal. */
  readonly traps = this.allTraps.of('');
  /** `set -E`: functions and subshells inherit the ERR trap. */
  sharesErrorTrap = false;
  /** See `ScriptsOptions`. */
  reportsHiddenErrors = false;
  mirror: FileMirror | undefined;
  folder = HOME;
  /** `$OLDPWD`, where `cd -` goes. */
  previousFolder = HOME;
  readonly #parser: Bash;

  constructor(functions: Set<string>, missingValues: MissingValues, clock: Clock, fs = new Files(clock)) {
    this.functions = functions;
    this.missingValues = missingValues;
    this.clock = clock;
    this.fs = fs;
    this.#parser = new Bash({ fs: this.fs, cwd: HOME, defenseInDepth: false });
  }

  /** A session on the same file system, with copies of this one's definitions. */
  fork(functions: Set<string>, missingValues: MissingValues): SessionState {
    const forked = new SessionState(functions, missingValues, this.clock, this.fs);
    for (const [name, source] of this.definitions) forked.definitions.set(name, source);
    for (const name of this.exportedFunctions) forked.exportedFunctions.add(name);
    for (const name of this.integers) forked.integers.add(name);
    forked.arrays = this.arrays;
    forked.folder = this.folder;
    forked.previousFolder = this.previousFolder;
    return forked;
  }

  /** The file system, with paths relative to `folder`. */
  diskAt(folder: string): SessionFileSystem {
    return {
      hasFolder: (path) => this.fs.hasFolder(this.fs.resolvePath(folder, path)),
      save: (path, data) => this.save(this.fs.resolvePath(folder, path), data),
    };
  }

  /** @param mtime the modification time; now by default */
  save(path: string, data: Bytes, mtime = this.clock.stamp()): void {
    const fullPath = this.fs.resolvePath(this.folder, path);
    try {
      this.fs.mkdirSync(fullPath.slice(0, fullPath.lastIndexOf('/')) || '/', { recursive: true });
      this.fs.writeFileSync(fullPath, octetsOf(data), undefined, { mtime });
    } catch {
      // The file system is full; the user still gets the file as a download.
    }
  }

  hasRules(): boolean {
    return this.options.length > 0 || this.traps.size > 0 || this.isTraced || this.integers.size > 0;
  }

  /** Resets options, traps and locks after the shell has exited. */
  resetAfterExit(): void {
    this.options = [];
    this.isTraced = false;
    this.traps.clear();
    this.sharesErrorTrap = false;
    this.locks.release('');
  }

  /** @param all the value of `$SHELLOPTS` */
  saveOptions(all: string): void {
    this.options = all.split(':').filter((option) => PERSISTENT_OPTIONS.has(option));
  }

  /**
   * Persists the functions that a script defines in statements of their own. Replaying any other statement would repeat its
   * effects.
   */
  define(text: string): void {
    const { script } = this.#read(text);
    if (script !== undefined) findMissingValue(script, this, this.missingValues);
    for (const { pipelines, sourceText } of script?.statements ?? []) {
      const [command, ...others] = pipelines.flatMap(({ commands }) => commands);
      if (command === undefined || others.length > 0 || sourceText === undefined) continue;
      if (command.type === 'FunctionDef') {
        this.functions.add(command.name);
        this.definitions.set(command.name, sourceText);
      }
      if (command.type === 'SimpleCommand' && literalOf(command.name) === 'unset' && literalOf(command.args[0]) === '-f')
        for (const name of command.args.map(literalOf)) this.#forget(name ?? '');
      if (command.type === 'SimpleCommand') this.#trackIntegers(command, sourceText);
      // `exec 3>&1`: the next script reopens the descriptor, and appends if it is a file.
      if (command.type === 'SimpleCommand' && literalOf(command.name) === 'exec' && command.args.length === 0)
        for (const { fd } of command.redirections) this.definitions.set(`${fd}>`, sourceText.replace(/(?<![>&])>(?![>&|])/g, '>>'));
    }
  }

  /** @param declared what `declare -a` and `declare -A` print */
  saveArrays(declared: readonly string[]): void {
    this.arrays = declared.map(toRedeclaration).join('\n').trim();
  }

  knows(name: string): boolean {
    return PROGRAMS.has(name) || name.startsWith('__') || this.functions.has(name);
  }

  /** Appends a function definition for each alias that the text defines. */
  prepare(text: string, env: Readonly<Record<string, string>>): string {
    const aliases = readAliases(text, (name) => env[name]);
    for (const name of aliases?.removed ?? []) this.#forget(name);
    return [text, ...(aliases?.functions ?? [])].join('\n');
  }

  /** See {@link AnalysisContext}. An arrow function, so that it can be passed unbound. */
  readonly read = (text: string): ScriptNode | undefined => this.#read(text).script;

  /** Throws on a syntax error. */
  parse(text: string): ScriptNode {
    return this.#parser.transform(preprocessSource(text)).ast;
  }

  /** Rewrites the text that `eval` or `source` is about to run. @param jobs see {@link rewrite} */
  rewriteText(text: string, jobs: ScriptNode['statements']): string {
    // Plain words need no rewriting.
    if (!/[|&`<>$]|\(\(|\blet\b|-(?:eq|ne|[lg][te])\b/.test(text)) return text;
    const { script } = this.#read(text);
    if (script === undefined) return text;
    this.fs.sizeDevices(largestHeadSize(text));
    rewrite(script, this, jobs);
    return printScript(script);
  }

  /**
   * Creates the checker for one paste. It tracks the functions that earlier commands define and the values that they leave empty.
   */
  createPasteChecker(env: Readonly<Record<string, string>>): PasteChecker {
    const defined = new Set<string>();
    // Skip variables that the user has set since.
    const missingValues: MissingValues = new Map(
      [...this.missingValues].filter(([name]) => (env[name.replace('$', '')] ?? '') === ''),
    );
    let knowsAll = false;
    const context: AnalysisContext = { read: this.read, knows: (name) => knowsAll || defined.has(name) || this.knows(name) };
    return (text, isPlain) => {
      if (isPlain) return missingValues.size === 0 ? { is: 'complete' } : this.#checkValues(text, context, missingValues);
      const verdict = this.#checkSyntax(text, context, missingValues);
      if (verdict.is === 'complete') {
        collectFunctions(this.read(text), defined);
        knowsAll ||= DEFINES_FUNCTIONS_AT_RUN_TIME.test(text);
      }
      return verdict;
    };
  }

  /** Finds a missing program in a child script whose output would be used as a value. */
  missingIn(text: string, functions: ReadonlySet<string>): ScriptError | undefined {
    const script = this.read(text);
    const knows = (name: string) => DEFINES_FUNCTIONS_AT_RUN_TIME.test(text) || functions.has(name) || this.knows(name);
    return script === undefined ? undefined : findMissingValue(script, { read: this.read, knows }, new Map());
  }

  /** Checks a line of plain words, in which only the variables can be at fault. */
  #checkValues(text: string, context: AnalysisContext, missingValues: MissingValues): SyntaxVerdict {
    const script = this.read(text);
    const scriptError = script === undefined ? undefined : findMissingValue(script, context, missingValues);
    return scriptError === undefined ? { is: 'complete' } : { is: 'invalid', fault: { code: 'shell', ...scriptError } };
  }

  #checkSyntax(text: string, context: AnalysisContext, missingValues: MissingValues): SyntaxVerdict {
    const open: SyntaxVerdict = {
      is: 'open',
      until: undefined,
      fault: { code: 'shell', text: 'syntax error: unexpected end of file', hint: undefined, line: text.split('\n').length },
    };
    const parsed = this.#read(text);
    const withSentinel = this.#read(`${text}\n${SENTINEL}\n`);
    // The sentinel was absorbed, so the text continues on the next line: `a &&`, `a \\`.
    if (withSentinel.fault === undefined && nameOf(withSentinel.script.statements.at(-1)) !== SENTINEL) return open;
    if (parsed.fault !== undefined) {
      const { message, line } = parsed.fault;
      if (/unexpected token `select'/.test(message))
        return syntaxError('select waits for somebody to choose: use for, or case', line);
      if (/here-document/.test(message)) return { ...open, until: /<<-?\s*(['"\\]?)([\w.-]+)\1/.exec(text)?.[2] };
      // A function's body may begin in the next line.
      const ending = UNEXPECTED_EOF.exec(message) ?? UNEXPECTED_EOF.exec(withSentinel.fault?.message ?? '');
      if (ending !== null || /\(\)\s*$/.test(text)) return { ...open, until: ENDINGS[ending?.[1] ?? ''] ?? ending?.[2] };
      return syntaxError(message.replace(/^(?:Parse error at \d+:\d+|line \d+): /, ''), line);
    }
    const { script } = parsed;
    const deferred = script.statements.find((statement) => statement.deferredError !== undefined);
    if (deferred?.deferredError !== undefined) return syntaxError(deferred.deferredError.message, deferred.line ?? 1);
    const scriptError = findMissingValue(script, context, missingValues) ?? rewrite(script, context);
    return scriptError === undefined ? { is: 'complete' } : { is: 'invalid', fault: { code: 'shell', ...scriptError } };
  }

  #trackIntegers({ name }: SimpleCommandNode, sourceText: string): void {
    const called = literalOf(name);
    const isDeclared = (called === 'declare' || called === 'typeset') && /^\s*\w+\s+-[gx]*i[gx]*\s/.test(sourceText);
    for (const variable of sourceText.match(/(?<=\s)[A-Za-z_]\w*(?=[=\s;]|$)/g) ?? [])
      if (isDeclared) this.integers.add(variable);
      else if (called === 'unset') this.integers.delete(variable);
  }

  #forget(name: string): void {
    this.functions.delete(name);
    this.definitions.delete(name);
  }

  #read(text: string): ParseResult {
    try {
      return { script: this.parse(text), fault: undefined };
    } catch (error) {
      const { message, line = 1 } = error as Error & { readonly line?: number }; // just-bash throws nothing else
      return { script: undefined, fault: { message, line } };
    }
  }
}

/** Turns the output of `declare -a` into plain assignments, because just-bash splits values that follow `declare`. */
function toRedeclaration(declared: string): string {
  return declared
    .replace(/^declare -a (?:PIPESTATUS|BASH_\w+|FUNCNAME|DIRSTACK|GROUPS)=.*$/gm, '')
    .replace(/^declare -a (\w+)=/gm, '$1=')
    .replace(/^declare -A (\w+)=/gm, 'declare -A $1\n$1=');
}

type ParseResult =
  | { readonly script: ScriptNode; readonly fault: undefined }
  | { readonly script: undefined; readonly fault: { readonly message: string; readonly line: number } };

function syntaxError(message: string, line: number): SyntaxVerdict {
  const text = message.startsWith('syntax error') ? message : `syntax error: ${message}`;
  return { is: 'invalid', fault: { code: 'shell', text, hint: undefined, line } };
}

/** The names of all commands that a rewritten script can call. */
const PROGRAMS: ReadonlySet<string> = new Set([
  ...SHELL_BUILTINS,
  ...SHELL_PROGRAMS,
  ...getCommandNames(),
  ...COMMAND_NAMES,
  ...TOOLS.keys(),
  'etcdctl',
  'etcdutl',
  'curl',
  'fault',
  'dd',
  'export',
  'unset',
  'help',
]);
