/**
 * Registers every command that a script can call: just-bash's utilities, the console's programs, our utilities and internal
 * commands.
 */
import { type CustomCommand, defineCommand, type ExecResult, getCommandNames } from 'just-bash/browser';
import { below } from '../../base/index.ts';
import { COMMAND_NAMES, hintForFailed, hintForProgram, quoteWord, sayMissing } from '../../console/index.ts';
import { checkArithmetic, isRounded, printArithmetic, runLet, runTest } from './arithmetic.ts';
import { runAwk } from '../utilities/awk.ts';
import { adaptArguments, adaptResult, BYTEWISE, describeTime } from '../utilities/coreutilsFixes.ts';
import { bytesOf, ENDS, SHELL, TRACED } from '../rewrite/streams.ts';
import { FAILED, TESTED } from '../rewrite/errorTrap.ts';
import { copyBlocks, copyText, readBytes } from '../system/fileSystem.ts';
import { adaptFilter } from '../utilities/filterPrograms.ts';
import { runLocked } from './flock.ts';
import { Flow } from './outputStream.ts';
import { runGrep } from '../utilities/grep.ts';
import { heldIn } from '../rewrite/execCommand.ts';
import { runForEvents, runHolding } from './execCommand.ts';
import { type Context, type Host, never } from '../session/host.ts';
import { readInner } from '../rewrite/childScript.ts';
import { bringBack, killJobs, resumeInBackground, waitForJobs } from './jobControl.ts';
import { runJq } from '../utilities/jq.ts';
import { isShellName } from '../system/commandNames.ts';
import { checkOptions, unsupported } from '../utilities/options.ts';
import { runOurs } from './etcdCommands.ts';
import { runPrintf } from '../utilities/printf.ts';
import { toBytes, toText } from '../system/binaryText.ts';
import { ended, failed } from '../system/result.ts';
import { LAST_JOB, OWN } from '../rewrite/rewrite.ts';
import { ARITHMETIC } from '../rewrite/arithmetic.ts';
import { runWithin } from './timeout.ts';
import { adaptTimes } from '../utilities/fileTimes.ts';
import type { Tool } from '../utilities/tool.ts';
import { headButLast, TOOLS } from '../utilities/tools.ts';
import { setTrap } from '../session/traps.ts';
import { sourcesIn } from '../rewrite/syntaxTree.ts';
import { repeatCommand } from './watch.ts';
import { isWatchUtility } from '../rewrite/watchUsage.ts';
import { callWithItems } from '../utilities/xargs.ts';

const BUNDLED: ReadonlySet<string> = new Set(getCommandNames());

/** Every TURNS loop iterations take TURNS_TAKE µs of virtual time, so that Ctrl-C can interrupt an infinite loop. */
const TURNS = 50;
const TURNS_TAKE = 25_000;

type Run = (args: string[], context: Context) => Promise<ExecResult>;

/** @param hear called before each command; returns false if the script has been stopped */
export function commandsOf(
  host: Host,
  jobs: Parameters<Host['startBeside']>[0][],
  hear: (context: Context) => boolean,
): CustomCommand[] {
  const own = (name: string, run: Run): CustomCommand =>
    defineCommand(name, async (args, context) => {
      if (!hear(context)) return await never();
      const told = name === OWN.wait ? 'wait' : name;
      if (context.env.get(TRACED) === '1' && !told.startsWith('__')) host.io.stderr(toBytes(traceOf([told, ...args], context)));
      const refusal = checkOptions(name, args);
      return refusal === undefined ? await run(args, context) : host.show(refusal, host.endsOf(context));
    });
  const { clock, fs: files } = host.home;
  const tool = async (name: string, run: Tool, args: string[], context: Context): Promise<ExecResult> => {
    const ends = host.endsOf(context);
    const lines = /h(\d+),/.exec(ends)?.[1];
    const result = await run(args, {
      stdin: () => bytesOf(context.stdin, ends),
      fs: files,
      folder: context.cwd,
      lines: lines === undefined ? undefined : Number(lines),
      now: () => clock.now(),
      random: clock.random(),
    });
    return host.show(result, ends, BUNDLED.has(name) ? hintForFailed(name, args, result) : undefined);
  };
  let turns = 0;
  let flow: Flow | undefined;
  const clocks: number[] = [];

  const miss = (words: string[], context: Context): ExecResult => {
    const hint = hintForProgram(words);
    // `nohup ./etcd > etcd.log 2>&1 &`: show the hint that etcd is already running even if stderr is redirected.
    if (hint.code === 'notHere' && hint.shownBy === 'start' && host.endsOf(context).includes('e')) host.io.hint(hint);
    return host.show({ stdout: '', stderr: sayMissing(words), exitCode: 127 }, host.endsOf(context), hint);
  };

  /** Runs a trap's action with the variables of the shell that exited. @returns its captured output */
  const runAction = async (action: string, sources: ReadonlyMap<string, string>, { cwd, env, exec }: Context): Promise<string> => {
    const result = await exec?.([...sources.values(), action].join('\n'), {
      cwd,
      env: { ...host.variables(), [ENDS]: env.get(ENDS) ?? '' },
    });
    return result?.stdout ?? '';
  };

  /** Runs a child shell, which has its own traps and releases its file locks on exit. */
  const inShell = async (
    context: Context,
    sources: ReadonlyMap<string, string>,
    run: () => Promise<ExecResult>,
  ): Promise<ExecResult> => {
    const { locks } = host.home;
    const traps = host.home.allTraps.of(context.env.get(SHELL) ?? '');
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

  const bundled = [...BUNDLED].map((name) =>
    own(name, async (args, context) => {
      const ends = host.endsOf(context);
      const butLast = name === 'head' ? headButLast(args) : undefined;
      if (butLast !== undefined) return await tool(name, butLast, args, context);
      const filter = await adaptFilter(name, adaptArguments(name, args), clock, readerOf(context, ends));
      const adapted = await adaptTimes(name, filter, context, host.home);
      const raw = BYTEWISE.has(name) ? await callRaw(name, adapted, context, ends) : undefined;
      if (raw !== undefined) return raw;
      const isShell = name === 'bash' || name === 'sh';
      const inner = isShell ? await readInner(args, readerOf(context, ends)) : undefined;
      const sources = host.sources();
      const shared = [...host.home.shared].map((each) => `${sources.get(each) ?? ''}\n`).join('');
      const missing = inner === undefined ? undefined : host.home.missingIn(inner.text, host.home.shared);
      if (missing !== undefined)
        return host.show(failed(`${inner?.name}: line ${missing.line}: ${missing.text}`, 127), ends, missing.hint);
      const words = inner === undefined ? adapted : ['-c', shared + inner.text, inner.name, ...inner.args];
      const call = () => callBundled(name, words, context, ends);
      const result = await host.within(ends, () =>
        isShell ? inShell(context, sourcesIn(host.home.read(inner?.text ?? '')?.statements ?? []), call) : call(),
      );
      return host.show(adaptResult(name, args, result), ends, hintForFailed(name, args, result));
    }),
  );
  const ours = ['etcdctl', 'etcdutl', 'curl', ...COMMAND_NAMES].map((name) =>
    own(name, async (args, context) => {
      const ends = host.endsOf(context);
      if (name === 'watch' && isWatchUtility(args)) return host.show(await repeatCommand(host, args, context, ends), ends);
      const held = heldIn(
        name === 'etcdctl' ? args : [name, ...args],
        (program) => isShellName(program) || host.home.functions.has(program),
      );
      return await (held === undefined ? runOurs(host, [name, ...args], context) : runHolding(host, held, context));
    }),
  );
  const tools = [...TOOLS].map(([name, run]) => own(name, (args, context) => tool(name, run, args, context)));
  return [
    ...bundled,
    ...ours,
    ...tools,
    own('xargs', async (args, context) => {
      const { cwd, env, exec } = context;
      const ends = host.endsOf(context);
      const run = async ([name = '', ...words]: readonly string[]) =>
        (await exec?.(quoteWord(name), { cwd, env: Object.fromEntries(env), args: words })) ?? ended(127);
      return host.show(await host.within(ends, () => callWithItems(args, readerOf(context, ends), run)), ends);
    }),
    // A script does not clear the scrollback.
    own('clear', async () => ended(0)),
    own('dd', async (args, context) => {
      const { stdin, fs, cwd } = context;
      const ends = host.endsOf(context);
      const readDevice = (path: string, size: number) => host.home.fs.readDevice(path, size);
      return host.show(await copyBlocks(args, bytesOf(stdin, ends), fs, cwd, readDevice), ends);
    }),
    own('flock', (args, context) => runLocked(host, args, context)),
    own(OWN.look, async (_args, context) => ended(statusIn(context))),
    own(OWN.share, async ([flag = '', ...names]) => {
      for (const each of names) flag.includes('n') ? host.home.shared.delete(each) : host.home.shared.add(each);
      return ended(0);
    }),
    // Bypasses `hear`, so that the recorded variables remain the subshell's.
    defineCommand(OWN.left, async (_args, context) => {
      const said = { ...ended(statusIn(context)), stdoutKind: 'text' as const };
      for (const action of host.home.allTraps.takeInner(context.env.get(SHELL) ?? ''))
        said.stdout += await runAction(action, host.sources(), context);
      return said;
    }),
    own(FAILED, async ([status = '', line = ''], context) => {
      const { allTraps, traps, sharesErrorTrap } = host.home;
      const own = allTraps.of(context.env.get(SHELL) ?? '').get('ERR');
      const action = context.env.get(TESTED) === '1' ? undefined : (own ?? (sharesErrorTrap ? traps.get('ERR') : undefined));
      const lines = action === undefined ? [] : [`${OWN.begin} ${status} && :`, action.replace(/\$(?:LINENO\b|\{LINENO\})/g, line)];
      return { ...ended(0), stdout: [...lines, `${OWN.begin} ${status}`].join('\n'), stdoutKind: 'text' };
    }),
    own(OWN.closed, async (descriptors, context) => {
      for (const each of descriptors) host.home.locks.close(host.shell, each);
      return ended(statusIn(context));
    }),
    own('timeout', (args, context) => runWithin(host, args, context)),
    own('trap', async (args, context) => {
      const traps = host.home.allTraps.of(context.env.get(SHELL) ?? '');
      return host.show(setTrap(traps, args), host.endsOf(context));
    }),
    own(OWN.wait, (args, context) => waitForJobs(host, args, context.env.get(SHELL) ?? '')),
    own('jobs', async (args, context) =>
      host.show({ ...ended(0), stdout: host.home.jobs.list(args.includes('-p')) }, host.endsOf(context)),
    ),
    own('fg', (args) => bringBack(host, args)),
    own('bg', async (args, context) => host.show(resumeInBackground(host, args), host.endsOf(context))),
    own('disown', async () => ended(0)),
    own('kill', async (args, context) => {
      const words = ['kill', ...args];
      const missing = { ...ended(1), stderr: sayMissing(words) };
      const result = await killJobs(host, args);
      return host.show(result ?? missing, host.endsOf(context), result === undefined ? hintForProgram(words) : undefined);
    }),
    own(OWN.job, async ([number = '', text = ''], context) => {
      const job = jobs[Number(number)];
      if (job === undefined) return failed('bash: no such job');
      const { pid } = host.startBeside(job, text, context);
      await context.assignShellVariable?.(LAST_JOB, String(pid));
      return ended(0);
    }),
    // These two run in a subshell, whose variables must not be recorded as the script's.
    defineCommand(ARITHMETIC.print, async (args, context) =>
      host.show(await printArithmetic(args, context, statusIn(context)), host.endsOf(context)),
    ),
    defineCommand(ARITHMETIC.check, async (args, context) =>
      host.show(await checkArithmetic(args, context, statusIn(context)), host.endsOf(context)),
    ),
    own(ARITHMETIC.let, async (args, context) => host.show(await runLet(args, context), host.endsOf(context))),
    own(ARITHMETIC.test, async (args, context) => host.show(await runTest(args, context), host.endsOf(context))),
    own(OWN.begin, async ([status]) => ended(Number(status))),
    own(OWN.end, async ([status, ...arrays]) => {
      host.finish(arrays);
      return ended(Number(status));
    }),
    own(OWN.missing, async (words, context) => miss(words, context)),
    own(OWN.unneeded, async (words, context) => ({ ...miss(words, context), exitCode: 0 })),
    own(OWN.turn, async (_args, context) => {
      if (++turns % TURNS === 0) await host.pass(TURNS_TAKE);
      return ended(statusIn(context));
    }),
    own(OWN.clock, async ([form], context) => {
      if (form === undefined) clocks.push(host.target.now());
      else {
        const took = host.target.now() - (clocks.pop() ?? 0);
        host.show({ stdout: '', stderr: describeTime(took, form === 'posix'), exitCode: 0 }, '');
      }
      return ended(statusIn(context));
    }),
    own(OWN.seconds, async ([from]) => {
      const seconds = Math.floor(host.target.now() / 1_000_000);
      if (from !== undefined) host.home.since = seconds - Number(from);
      return { ...ended(0), stdout: String(seconds - host.home.since) };
    }),
    own(OWN.random, async () => ({ ...ended(0), stdout: String(below(clock.random(), 32_768)) })),
    own(OWN.text, async (words) => ({ ...ended(0), stdout: host.home.rewriteText(words.join(' '), jobs), stdoutKind: 'text' })),
    own(OWN.file, async ([path = ''], { cwd }) => {
      const copy = await copyText(files, cwd, path, (text) => {
        host.home.define(text);
        return host.home.rewriteText(text, jobs);
      });
      return { ...ended(0), stdout: copy };
    }),
    own(OWN.beginFlow, async (words, context) => {
      flow = new Flow(host, words, context);
      return ended(0);
    }),
    own(OWN.more, async ([reader]) => (await flow?.more(host, reader === 'loop')) ?? ended(1)),
    own(OWN.lines, async () => ({ ...ended(0), stdout: flow?.take() ?? '', stdoutKind: 'text' })),
    own(OWN.dry, async () => {
      if (flow !== undefined) flow.isDry = true;
      return ended(1);
    }),
    own(OWN.head, async ([count], context) => {
      return host.show({ ...ended(0), stdout: flow?.head(context, Number(count)) ?? '' }, host.endsOf(context));
    }),
    own(OWN.react, (words, context) => runForEvents(host, words, context)),
    own(OWN.enough, async () => {
      flow?.end();
      return ended(0);
    }),
  ];
}

/** Runs one of just-bash's utilities, through the wrapper that corrects it if there is one. */
async function callBundled(name: string, args: string[], context: Context, ends: string): Promise<ExecResult> {
  const run = async (words: string[]) => (await context.origCommand?.(words)) ?? ended(1);
  if (name === 'printf') return await runPrintf(args, run);
  if (name === 'awk') return await runAwk(args, run, readerOf(context, ends));
  if (name === 'jq') return await runJq(args, run, readerOf(context, ends), context.fs);
  if (/^[ef]?grep$/.test(name)) return await runGrep(name, args, run, readerOf(context, ends));
  const result = isRounded(name, args, '') ? undefined : await run(args);
  return result === undefined || isRounded(name, args, result.stdout) ? unsupported(name, 'an integer beyond 2^53') : result;
}

/** Calls a utility again with its input unescaped; undefined if the input has no escaped bytes. */
async function callRaw(name: string, args: string[], context: Context, ends: string): Promise<ExecResult | undefined> {
  const stdin = String(context.stdin);
  const raw = bytesOf(stdin, ends);
  if (raw === stdin) return undefined;
  const { cwd, env } = context;
  return await context.exec?.(name, {
    cwd,
    env: { ...Object.fromEntries(env), [ENDS]: `${ends}f` },
    stdin: raw,
    stdinKind: 'bytes',
    args,
  });
}

/** Reads a file as text, or standard input. */
function readerOf({ stdin, fs, cwd }: Context, ends: string): (path: string | undefined) => Promise<string | undefined> {
  return async (path) => {
    const data = path === undefined ? bytesOf(stdin, ends) : await readBytes(fs, cwd, path);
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
