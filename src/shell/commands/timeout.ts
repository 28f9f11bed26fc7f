/** `timeout 5 etcdctl watch k`, in virtual time. */
import type { ExecResult } from 'just-bash/browser';
import type { Context, ShellHost } from '../session/scriptHostInterface.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { parseOptions, unsupported } from '../utilities/options.ts';

const UNIT_SECONDS: Readonly<Record<string, number>> = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };
const TIMED_OUT = 124;
const USAGE_ERROR = 125;
const KILLED = 137;
const ABORTED = 'bash: execution aborted\n';

export async function runWithTimeout(host: ShellHost, args: readonly string[], context: Context): Promise<ExecResult> {
  const streams = host.streamsOf(context);
  const parsed = parseOptions('timeout', '+ s,signal= k,kill-after= foreground', args);
  if (!parsed.ok) return host.show(parsed.error, streams);
  const options = new Map(parsed.value.options);
  const [limit = '', name, ...rest] = parsed.value.operands;
  const duration = parseDuration(limit);
  const killAfter = parseDuration(options.get('k') ?? '0');
  if (name === undefined) return host.show(failed('timeout: missing operand', USAGE_ERROR), streams);
  if (duration === undefined || killAfter === undefined)
    return host.show(
      failed(`timeout: invalid time interval '${duration === undefined ? limit : options.get('k')}'`, USAGE_ERROR),
      streams,
    );
  const signal = options.get('s') ?? 'TERM';
  if (!/^(?:(?:SIG)?(?:INT|TERM|KILL)|2|9|15)$/i.test(signal))
    return host.show(unsupported('timeout', `the signal ${signal}`), streams);

  const isScript = /^(?:(?:ba)?sh|watch|xargs|\.{0,2}\/(?!usr\/|bin\/).*)$/.test(name);
  // just-bash discards the captured output of a script that it aborts.
  const isCaptured = streams.includes('o');
  let status: number | undefined;
  const abort = new AbortController();
  const timers: { cancel(): void }[] = [];
  // A duration of 0 disables the timer. etcdctl handles TERM as it does INT: `lock` and `elect` first release their key.
  const signalAfter = (delay: number, isKill: boolean): void => {
    if (delay === 0) return;
    const send = (): void => {
      status = isKill ? KILLED : TIMED_OUT;
      if (!isKill) signalAfter(killAfter, true);
      const hasProgram = host.signalProgram(isKill ? 'SIGKILL' : 'SIGINT');
      if (!hasProgram || (isScript && !isCaptured)) abort.abort();
    };
    timers.push(host.target.sleep(delay, send));
  };
  signalAfter(duration, /KILL|9/i.test(signal));
  const run = async () =>
    (await context.exec?.(`'${name.replaceAll("'", "'\\''")}'`, {
      cwd: context.cwd,
      env: Object.fromEntries(context.env),
      stdin: String(context.stdin),
      stdinKind: 'bytes',
      signal: abort.signal,
      args: rest,
    })) ?? exitWith(127);
  const result = await host.withStreams(streams, run);
  for (const timer of timers) timer.cancel();
  const isOutputLost = result.stderr.includes(ABORTED) && isCaptured && name !== 'sleep';
  const note = isOutputLost ? unsupported('timeout', 'capturing the output of a script that times out').stderr : '';
  return {
    ...host.show({ ...result, stderr: result.stderr.replaceAll(ABORTED, '') + note }, streams),
    exitCode: status ?? result.exitCode,
  };
}

/** @returns µs */
function parseDuration(text: string): number | undefined {
  const [, amount, unit = ''] = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(text) ?? [];
  return amount === undefined ? undefined : Math.round(Number(amount) * (UNIT_SECONDS[unit] ?? 1) * 1_000_000);
}
