/** `watch -n 1 COMMAND`: repeats a command in virtual time. The console cannot redraw, so each run is printed below the last. */
import type { ExecResult } from 'just-bash/browser';
import { quoteWord } from '../../console/index.ts';
import { SIGNALS } from '../session/jobs.ts';
import type { Context, ShellHost } from '../session/scriptHostInterface.ts';
import { exitWith, failed } from '../system/commandResult.ts';
import { parseOptions, unsupported } from '../utilities/options.ts';

const MIN_INTERVAL_SECONDS = 0.1;

export async function repeatCommand(
  host: ShellHost,
  args: readonly string[],
  { exec, cwd, env, signal }: Context,
  streams: string,
) {
  const parsed = parseOptions('watch', '+ n,interval= t,no-title x,exec', args);
  if (!parsed.ok) return parsed.error;
  const options = new Map(parsed.value.options);
  const interval = options.get('n') ?? '2';
  const seconds = Math.max(MIN_INTERVAL_SECONDS, Number(interval));
  const text = parsed.value.operands.map((word) => (options.has('x') ? quoteWord(word) : word)).join(' ');
  if (!Number.isFinite(seconds)) return failed(`watch: failed to parse argument: '${interval}'`);
  if (text === '') return failed('Usage: watch [-n SECONDS] [-t] [-x] COMMAND');
  if (streams.includes('o')) return unsupported('watch', 'output to a pipe or a file');
  const title: ExecResult = { ...exitWith(0), stdout: `Every ${seconds.toFixed(1)}s: ${text}\n\n`, stdoutKind: 'text' };
  // `timeout` ends the loop by aborting it or by signalling the command.
  while (signal?.aborted !== true) {
    if (!options.has('t')) host.show(title, streams);
    const result =
      (await host.withStreams(streams, async () => await exec?.(text, { cwd, env: Object.fromEntries(env) }))) ?? exitWith(127);
    host.show(result, streams);
    if (result.exitCode === SIGNALS.KILL?.status || result.exitCode === SIGNALS.INT?.status) break;
    await host.sleep(Math.round(seconds * 1_000_000));
  }
  return exitWith(0);
}
