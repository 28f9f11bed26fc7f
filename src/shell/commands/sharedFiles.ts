/** Syncs a session's shared files around each command. */
import type { ExecResult } from 'just-bash/browser';
import type { ShellHost } from '../session/scriptHostInterface.ts';

/** The command fails if its changes are refused. The sync before it also submits the output that the previous one redirected. */
export async function withSharedFiles({ session: { mirror }, io }: ShellHost, run: () => Promise<ExecResult>): Promise<ExecResult> {
  if (mirror === undefined) return await run();
  const sync = async (): Promise<boolean> => {
    const result = await mirror.sync();
    for (const hint of result.ok ? result.value : [result.error]) io.hint(hint);
    return result.ok;
  };
  await sync();
  const result = await run();
  return (await sync()) ? result : { ...result, exitCode: 1 };
}
