/**
 * Registers every command that a script can call: just-bash's utilities, the console's programs, our utilities and internal
 * commands.
 */
import { type CustomCommand, defineCommand, type ExecResult, getCommandNames } from 'just-bash/browser';
import { below } from '../../base/index.ts';
import {
  COMMAND_NAMES,
  formatMissingProgram,
  hintForContainer,
  hintForFailedProgram,
  hintForProgram,
  quoteWord,
  releaseStepOf,
  serverArgumentsOf,
} from '../../console/index.ts';
import { ARITHMETIC } from '../rewrite/arithmetic.ts';
import { readChildScript } from '../rewrite/childScript.ts';
import { isWatchUtility } from '../rewrite/disambiguateWatch.ts';
import { FAILED, TESTED } from '../rewrite/errorTrap.ts';
import { findExecCommand } from '../rewrite/execCommand.ts';
import { CONTAINER } from '../rewrite/normalizeInvocation.ts';
import { INTERNAL_COMMANDS, LAST_JOB } from '../rewrite/rewrite.ts';
import { sourcesIn } from '../rewrite/syntaxTree.ts';
import { SHELL, STREAMS_VARIABLE, stdinBytes, TRACED } from '../rewrite/trackRedirections.ts';
import { type Context, never, type ShellHost } from '../session/scriptHostInterface.ts';
import { setTrap } from '../session/traps.ts';
import { toBytes, toText } from '../system/binaryText.ts';
import { isShellName } from '../system/commandNames.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { copyText, readBytes, runDd } from '../system/fileSystem.ts';
import { runAwk } from '../utilities/awk.ts';
import { adaptArguments, adaptResult, BYTEWISE, formatTime } from '../utilities/coreutilsFixes.ts';
import { adaptTimes } from '../utilities/fileTimes.ts';
import { runGrep } from '../utilities/grep.ts';
import { runJq } from '../utilities/jq.ts';
import { checkOptions, unsupported } from '../utilities/options.ts';
import { runPrintf } from '../utilities/printf.ts';
import { adaptFilter } from '../utilities/rewriteSedJqAwk.ts';
import { runSort } from '../utilities/sort.ts';
import type { Tool } from '../utilities/utilityInterface.ts';
import { negativeHead, PAGERS, TOOLS } from '../utilities/utilityTable.ts';
import { runXargs } from '../utilities/xargs.ts';
import { checkArithmetic, isRounded, printArithmetic, runLet, runTest } from './arithmetic.ts';
import { runConsoleProgram } from './etcdCommands.ts';
import { runReleaseStep } from './etcdRelease.ts';
import { runForEvents, runWithExecCommand } from './execCommand.ts';
import { runLocked } from './flock.ts';
import { runHistory } from './history.ts';
import { killJobs, resumeInBackground, resumeInForeground, waitForJobs, whenBlocked } from './jobControl.ts';
import { OutputStream } from './outputStream.ts';
import { withSharedFiles } from './sharedFiles.ts';
import { runWithTimeout } from './timeout.ts';
import { repeatCommand } from './watch.ts';

/**
 * Every ITERATIONS_PER_PAUSE loop iterations take PAUSE_DURATION µs of virtual time, so that Ctrl-C can interrupt an infinite loop.
 */
const ITERATIONS_PER_PAUSE = 50;
const PAUSE_DURATION = 25_000;

type Run = (args: string[], context: Context) => Promise<ExecResult>;

/** @param beforeCommand called before each command; returns false if the script has been stopped */
export function commandsOf(
  host: ShellHost,
  jobs: Parameters<ShellHost['startJob']>[0][],
  beforeCommand: (context: Context) => boolean,
): CustomCommand[] {
  const define = (name: string, run: Run): CustomCommand =>
    defineCommand(name, async (args, context) => {
      if (!beforeCommand(context)) return await never();
      const displayName = name === INTERNAL_COMMANDS.wait ? 'wait' : name;
      if (context.env.get(TRACED) === '1' && !displayName.startsWith('__'))
        host.io.stderr(toBytes(traceOf([displayName, ...args], context)));
      const container = context.env.get(CONTAINER);
      if (container) host.io.hint(hintForContainer(container.split(' '), host.script.options));
      const refusal = checkOptions(name, args);
      return refusal === undefined
        ? await withSharedFiles(host, () => run(args, context))
        : host.show(refusal, host.streamsOf(context));
    });
  const { clock, fs: files } = host.session;
  const tool = async (name: string, run: Tool, args: string[], context: Context): Promise<ExecResult> => {
    const streams = host.streamsOf(context);
    const lines = /h(\d+),/.exec(streams)?.[1];
    const result = await run(args, {
      stdin: () => stdinBytes(context.stdin, streams),
      fs: files,
      folder: context.cwd,
      lines: lines === undefined ? undefined : Number(lines),
      now: () => clock.now(),
      random: clock.random(),
    });
    if (PAGERS.includes(name) && result.exitCode === 0) return host.show(result, streams, { code: 'noPager' });
    return host.show(result, streams, hintForFailedProgram(name, args, result));
  };
  let iterations = 0;
  let outputStream: OutputStream | undefined;
  const startTimes: number[] = [];

  const commandNotFound = (words: string[], context: Context): ExecResult => {
    const hint = hintForProgram(words);
    // `docker stop etcd1 > /dev/null 2>&1`: say that the members are unchanged even if stderr is redirected.
    const isAlwaysShown =
      host.session.reportsHiddenErrors || hint.code === 'faultInstead' || (hint.code === 'notHere' && hint.shownBy === 'start');
    if (isAlwaysShown && host.streamsOf(context).includes('e')) host.io.hint(hint);
    return host.show({ stdout: '', stderr: formatMissingProgram(words), exitCode: 127 }, host.streamsOf(context), hint);
  };

  /** Runs a trap's action with the variables of the shell that exited. @returns its captured output */
  const runAction = async (action: string, sources: ReadonlyMap<string, string>, { cwd, env, exec }: Context): Promise<string> => {
    const result = await exec?.([...sources.values(), action].join('\n'), {
      cwd,
      env: { ...host.variables(), [STREAMS_VARIABLE]: env.get(STREAMS_VARIABLE) ?? '' },
    });
    return result?.stdout ?? '';
  };

  /** Runs a child shell, which has its own traps and releases its file locks on exit. */
  const inShell = async (
    context: Context,
    sources: ReadonlyMap<string, string>,
    run: () => Promise<ExecResult>,
  ): Promise<ExecResult> => {
    const { locks } = host.session;
    const traps = host.session.allTraps.of(context.env.get(SHELL) ?? '');
    const held = locks.heldBy(host.shell);
    const before = [...traps];
    traps.clear();
    const result = await run();
    const trap = traps.get('EXIT');
    traps.clear();
    for (const [signal, action] of before) traps.set(signal, action);
    if (trap !== undefined) result.stdout += await runAction(trap, new Map([...host.sources(), ...sources]), context);
    locks.release(host.shell, held);
    return result;
  };

  const bundled = getCommandNames().map((name) =>
    define(name, async (args, context) => {
      const streams = host.streamsOf(context);
      const allButLast = name === 'head' ? negativeHead(args) : undefined;
      if (allButLast !== undefined) return await tool(name, allButLast, args, context);
      const filter = await adaptFilter(name, adaptArguments(name, args), clock, readerOf(context, streams));
      const adapted = await adaptTimes(name, filter, context, host.session);
      const raw = BYTEWISE.has(name) ? await callRaw(name, adapted, context, streams) : undefined;
      if (raw !== undefined) return raw;
      const isShell = name === 'bash' || name === 'sh';
      const childScript = isShell ? await readChildScript(args, readerOf(context, streams)) : undefined;
      const sources = host.sources();
      const exportedSource = [...host.session.exportedFunctions].map((each) => `${sources.get(each) ?? ''}\n`).join('');
      const missing =
        childScript === undefined ? undefined : host.session.missingIn(childScript.text, host.session.exportedFunctions);
      if (missing !== undefined)
        return host.show(failed(`${childScript?.name}: line ${missing.line}: ${missing.text}`, 127), streams, missing.hint);
      const words =
        childScript === undefined ? adapted : ['-c', exportedSource + childScript.text, childScript.name, ...childScript.args];
      const call = () => callBundled(name, words, context, streams);
      const result = await host.withStreams(streams, () =>
        isShell ? inShell(context, sourcesIn(host.session.read(childScript?.text ?? '')?.statements ?? []), call) : call(),
      );
      return host.show(adaptResult(name, args, result), streams, hintForFailedProgram(name, args, result));
    }),
  );
  const consoleCommands = ['etcdctl', 'etcdutl', 'curl', 'fault', ...COMMAND_NAMES].map((name) =>
    define(name, async (args, context) => {
      const streams = host.streamsOf(context);
      if (name === 'watch' && isWatchUtility(args)) return host.show(await repeatCommand(host, args, context, streams), streams);
      const held = findExecCommand(
        name === 'etcdctl' ? args : [name, ...args],
        (program) => isShellName(program) || host.session.functions.has(program),
      );
      return await (held === undefined
        ? runConsoleProgram(host, [name, ...args], context)
        : runWithExecCommand(host, held, context));
    }),
  );
  const tools = [...TOOLS].map(([name, run]) => define(name, (args, context) => tool(name, run, args, context)));
  return [
    ...bundled,
    ...consoleCommands,
    ...tools,
    define('xargs', async (args, context) => {
      const { cwd, env, exec } = context;
      const streams = host.streamsOf(context);
      const run = async ([name = '', ...words]: readonly string[]) =>
        (await exec?.(quoteWord(name), { cwd, env: Object.fromEntries(env), args: words })) ?? exitWith(127);
      return host.show(await host.withStreams(streams, () => runXargs(args, readerOf(context, streams), run)), streams);
    }),
    // A script does not clear the scrollback.
    define('clear', async () => exitWith(0)),
    define('dd', async (args, context) => {
      const { stdin, fs, cwd } = context;
      const streams = host.streamsOf(context);
      const readDevice = (path: string, size: number) => host.session.fs.readDevice(path, size);
      return host.show(await runDd(args, stdinBytes(stdin, streams), fs, cwd, readDevice), streams);
    }),
    define('history', async (args, context) => host.show(runHistory(host.script.history, args), host.streamsOf(context))),
    define('flock', (args, context) => runLocked(host, args, context)),
    define(INTERNAL_COMMANDS.look, async (_args, context) => exitWith(statusIn(context))),
    define(INTERNAL_COMMANDS.exportFunction, async ([flag = '', ...names]) => {
      for (const each of names)
        flag.includes('n') ? host.session.exportedFunctions.delete(each) : host.session.exportedFunctions.add(each);
      return exitWith(0);
    }),
    // Bypasses `beforeCommand`, so that the recorded variables remain the subshell's.
    defineCommand(INTERNAL_COMMANDS.left, async (_args, context) => {
      const statusResult = { ...exitWith(statusIn(context)), stdoutKind: 'text' as const };
      for (const action of host.session.allTraps.takeInner(context.env.get(SHELL) ?? ''))
        statusResult.stdout += await runAction(action, host.sources(), context);
      return statusResult;
    }),
    define(FAILED, async ([status = '', line = ''], context) => {
      const { allTraps, traps, sharesErrorTrap } = host.session;
      const shellTrap = allTraps.of(context.env.get(SHELL) ?? '').get('ERR');
      const action = context.env.get(TESTED) === '1' ? undefined : (shellTrap ?? (sharesErrorTrap ? traps.get('ERR') : undefined));
      const lines =
        action === undefined
          ? []
          : [`${INTERNAL_COMMANDS.begin} ${status} && :`, action.replace(/\$(?:LINENO\b|\{LINENO\})/g, line)];
      return { ...exitWith(0), stdout: [...lines, `${INTERNAL_COMMANDS.begin} ${status}`].join('\n'), stdoutKind: 'text' };
    }),
    define(INTERNAL_COMMANDS.closed, async (descriptors, context) => {
      for (const each of descriptors) host.session.locks.close(host.shell, each);
      return exitWith(statusIn(context));
    }),
    define('timeout', (args, context) => runWithTimeout(host, args, context)),
    define('trap', async (args, context) => {
      const traps = host.session.allTraps.of(context.env.get(SHELL) ?? '');
      return host.show(setTrap(traps, args), host.streamsOf(context));
    }),
    define(INTERNAL_COMMANDS.wait, (args, context) => waitForJobs(host, args, context.env.get(SHELL) ?? '')),
    define('jobs', async (args, context) =>
      host.show({ ...exitWith(0), stdout: host.session.jobs.list(args.includes('-p')) }, host.streamsOf(context)),
    ),
    define('fg', (args) => resumeInForeground(host, args)),
    define('bg', async (args, context) => host.show(resumeInBackground(host, args), host.streamsOf(context))),
    define('disown', async () => exitWith(0)),
    define('kill', async (args, context) => {
      const words = ['kill', ...args];
      const missing = { ...exitWith(1), stderr: formatMissingProgram(words) };
      const result = await killJobs(host, args);
      return host.show(result ?? missing, host.streamsOf(context), result === undefined ? hintForProgram(words) : undefined);
    }),
    define(INTERNAL_COMMANDS.job, async ([number = '', text = ''], context) => {
      const job = jobs[Number(number)];
      if (job === undefined) return failed('bash: no such job');
      const started = host.startJob(job, text, context);
      // `etcd &` replaces the cluster before the next line can reach the old one.
      if (/\betcd(?:\s|$)/.test(text)) await whenBlocked(started);
      await context.assignShellVariable?.(LAST_JOB, String(started.pid));
      return exitWith(0);
    }),
    // These two run in a subshell, whose variables must not be recorded as the script's.
    defineCommand(ARITHMETIC.print, async (args, context) =>
      host.show(await printArithmetic(args, context, statusIn(context)), host.streamsOf(context)),
    ),
    defineCommand(ARITHMETIC.check, async (args, context) =>
      host.show(await checkArithmetic(args, context, statusIn(context)), host.streamsOf(context)),
    ),
    define(ARITHMETIC.let, async (args, context) => host.show(await runLet(args, context), host.streamsOf(context))),
    define(ARITHMETIC.test, async (args, context) => host.show(await runTest(args, context), host.streamsOf(context))),
    define(INTERNAL_COMMANDS.begin, async ([status]) => exitWith(Number(status))),
    define(INTERNAL_COMMANDS.end, async ([status, ...arrays]) => {
      host.finish(arrays);
      return exitWith(Number(status));
    }),
    define(INTERNAL_COMMANDS.usageError, async ([message = ''], context) => host.show(failed(message, 2), host.streamsOf(context))),
    define(INTERNAL_COMMANDS.missing, async (words, context) => {
      const step = releaseStepOf(words);
      if (step !== undefined) return await runReleaseStep(host, step, context);
      const isServer = serverArgumentsOf(words) !== undefined;
      return isServer ? await runConsoleProgram(host, words, context) : commandNotFound(words, context);
    }),
    define(INTERNAL_COMMANDS.unneeded, async (words, context) => ({ ...commandNotFound(words, context), exitCode: 0 })),
    define(INTERNAL_COMMANDS.iteration, async (_args, context) => {
      if (++iterations % ITERATIONS_PER_PAUSE === 0) await host.sleep(PAUSE_DURATION);
      return exitWith(statusIn(context));
    }),
    define(INTERNAL_COMMANDS.clock, async ([form], context) => {
      if (form === undefined) startTimes.push(host.target.now());
      else {
        const elapsed = host.target.now() - (startTimes.pop() ?? 0);
        host.show({ stdout: '', stderr: formatTime(elapsed, form === 'posix'), exitCode: 0 }, '');
      }
      return exitWith(statusIn(context));
    }),
    define(INTERNAL_COMMANDS.seconds, async ([from]) => {
      const seconds = Math.floor(host.target.now() / 1_000_000);
      if (from !== undefined) host.session.secondsOrigin = seconds - Number(from);
      return { ...exitWith(0), stdout: String(seconds - host.session.secondsOrigin) };
    }),
    define(INTERNAL_COMMANDS.random, async () => ({ ...exitWith(0), stdout: String(below(clock.random(), 32_768)) })),
    define(INTERNAL_COMMANDS.text, async (words) => ({
      ...exitWith(0),
      stdout: host.session.rewriteText(words.join(' '), jobs),
      stdoutKind: 'text',
    })),
    define(INTERNAL_COMMANDS.file, async ([path = ''], { cwd }) => {
      const copy = await copyText(files, cwd, path, (text) => {
        host.session.define(text);
        return host.session.rewriteText(text, jobs);
      });
      return { ...exitWith(0), stdout: copy };
    }),
    define(INTERNAL_COMMANDS.beginStream, async ([errors, ...words], context) => {
      outputStream = new OutputStream(host, words, context, errors === 'merged');
      return exitWith(0);
    }),
    define(INTERNAL_COMMANDS.more, async ([reader]) => (await outputStream?.waitForOutput(host, reader === 'loop')) ?? exitWith(1)),
    define(INTERNAL_COMMANDS.lines, async () => ({ ...exitWith(0), stdout: outputStream?.take() ?? '', stdoutKind: 'text' })),
    define(INTERNAL_COMMANDS.drained, async () => {
      if (outputStream !== undefined) outputStream.isDrained = true;
      return exitWith(1);
    }),
    define(INTERNAL_COMMANDS.head, async ([count], context) => {
      return host.show({ ...exitWith(0), stdout: outputStream?.head(context, Number(count)) ?? '' }, host.streamsOf(context));
    }),
    define(INTERNAL_COMMANDS.execForEvents, async (words, context) => {
      const result = await runForEvents(host, words, stdinBytes(context.stdin, host.streamsOf(context)), context);
      if (result.exitCode !== 0) outputStream?.end(result.exitCode);
      return result;
    }),
    define(INTERNAL_COMMANDS.matched, async ([next]) => {
      if (outputStream !== undefined) outputStream.hasMatched = true;
      if (next === 'stop') outputStream?.end();
      return exitWith(0);
    }),
    define(INTERNAL_COMMANDS.endStream, async ([batchCode, reader = ''], context) =>
      exitWith(outputStream?.exitCode(reader, Number(batchCode), context) ?? 0),
    ),
  ];
}

/** Runs one of just-bash's utilities, through the wrapper that corrects it if there is one. */
async function callBundled(name: string, args: string[], context: Context, streams: string): Promise<ExecResult> {
  const run = async (words: string[]) => (await context.origCommand?.(words)) ?? exitWith(1);
  if (name === 'printf') return await runPrintf(args, run);
  if (name === 'awk') return await runAwk(args, run, readerOf(context, streams));
  if (name === 'sort') return await runSort(args, run, readerOf(context, streams), context.fs);
  if (name === 'jq') return await runJq(args, run, readerOf(context, streams), context.fs);
  if (/^[ef]?grep$/.test(name)) return await runGrep(name, args, run, readerOf(context, streams));
  const result = isRounded(name, args, '') ? undefined : await run(args);
  return result === undefined || isRounded(name, args, result.stdout) ? unsupported(name, 'an integer beyond 2^53') : result;
}

/** Calls a utility again with its input unescaped; undefined if the input has no escaped bytes. */
async function callRaw(name: string, args: string[], context: Context, streams: string): Promise<ExecResult | undefined> {
  const stdin = String(context.stdin);
  const raw = stdinBytes(stdin, streams);
  if (raw === stdin) return undefined;
  const { cwd, env } = context;
  return await context.exec?.(name, {
    cwd,
    env: { ...Object.fromEntries(env), [STREAMS_VARIABLE]: `${streams}f` },
    stdin: raw,
    stdinKind: 'bytes',
    args,
  });
}

/** Reads a file as text, or standard input. */
function readerOf({ stdin, fs, cwd }: Context, streams: string): (path: string | undefined) => Promise<string | undefined> {
  return async (path) => {
    const data = path === undefined ? stdinBytes(stdin, streams) : await readBytes(fs, cwd, path);
    return data === undefined ? undefined : toText(data);
  };
}

/** The line that `set -x` prints for a command. */
function traceOf(words: readonly string[], context: Context): string {
  const quoted = words.map((each) => (/^[\w@%+=:,./-]+$/.test(each) ? each : `'${each.replaceAll("'", "'\\''")}'`));
  return `${context.env.get('PS4') ?? '+ '}${quoted.join(' ')}\n`;
}

function statusIn(context: Context): number {
  return Number(context.env.get('?') ?? 0);
}
