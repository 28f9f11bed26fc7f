/**
 * Stands in for `wget` and `tar` on an etcd release. They create empty files, so that the `ln`, `mv` and `cd` of an installation
 * guide work.
 */
import type { ExecResult } from 'just-bash/browser';
import type { ReleaseStep } from '../../console/index.ts';
import type { Context, ShellHost } from '../session/scriptHostInterface.ts';
import { exitWith } from '../system/commandResult.ts';

const PROGRAMS = ['etcd', 'etcdctl', 'etcdutl'];

export async function runReleaseStep(host: ShellHost, step: ReleaseStep, context: Context): Promise<ExecResult> {
  const { fs } = host.session;
  const paths = step.type === 'download' ? [step.file] : PROGRAMS.map((name) => `${step.folder}${name}`);
  const target = fs.resolvePath(context.cwd, step.type === 'download' ? '.' : step.into);
  for (const path of paths) {
    const file = fs.resolvePath(target, path);
    await fs.writeFile(file, '');
    if (step.type === 'unpack') await fs.chmod(file, 0o755);
  }
  const stdout = step.type === 'unpack' && step.isVerbose ? paths.map((path) => `${path}\n`).join('') : '';
  const result = host.show({ ...exitWith(0), stdout }, host.streamsOf(context));
  host.io.hint({ code: 'builtIn' });
  return result;
}
