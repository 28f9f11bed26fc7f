/** `timeout 5 etcdctl watch k`, in virtual time. */
import type { ExecResult } from 'just-bash/browser';
import type { Context, Host } from '../session/host.ts';
import { exitWith } from '../system/result.ts';
import { unsupported } from '../utilities/options.ts';

const UNITS = { '': 1, s: 1, m: 60, h: 3600, d: 86_400 };

export async function runWithTimeout(host: Host, args: readonly string[], context: Context): Promise<ExecResult> {
  let at = 0;
  while (args[at]?.startsWith('-')) at += /^(?:-[ks]|--kill-after|--signal)$/.test(args[at] ?? '') ? 2 : 1;
  const [, amount, unit = 's'] = /^(\d+(?:\.\d*)?|\.\d+)([smhd]?)$/.exec(args[at] ?? '') ?? [];
  const [name, ...rest] = args.slice(at + 1);
  if (amount === undefined || name === undefined || context.exec === undefined)
    return (await context.origCommand?.([...args])) ?? exitWith(1);
  const signal = /(?:^| )(?:-s ?|--signal[ =])(\S+)/.exec(args.slice(0, at).join(' '))?.[1];
  if (signal !== undefined && !/^(?:(?:SIG)?(?:INT|TERM|KILL)|2|9|15)$/i.test(signal))
    return host.show(unsupported('timeout', `the signal ${signal}`), host.streamsOf(context));
  const { exec } = context;
  const ends = host.streamsOf(context);
  const seconds = Number(amount) * UNITS[unit as 's']; // the expression lets no other through
  let isLate = false;
  const late = new AbortController();
  const timer = host.target.sleep(Math.round(seconds * 1_000_000), () => {
    isLate = true;
    if (!host.killProgram()) late.abort();
  });
  const result = await host.withStreams(ends, () =>
    exec(`'${name.replaceAll("'", "'\\''")}'`, {
      cwd: context.cwd,
      env: Object.fromEntries(context.env),
      stdin: String(context.stdin),
      stdinKind: 'bytes',
      signal: late.signal,
      args: rest,
    }),
  );
  timer.cancel();
  return { ...host.show(result, ends), exitCode: isLate ? 124 : result.exitCode };
}
