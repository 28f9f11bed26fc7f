/**
 * Compiles each layer with only the type libraries it may use, so that `setTimeout` in the engine is a type error.
 *
 *     npm run typecheck [-- OPTIONS OF TSC]
 */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';

/** The TypeScript projects, each with the APIs that it may use besides ECMAScript. */
export const PROJECTS = [
  { file: 'tsconfig.pure.json', apis: 'neither browser nor Node' },
  { file: 'tsconfig.dom.json', apis: 'a browser' },
  { file: 'tsconfig.cli.json', apis: 'Node' },
  { file: 'tsconfig.node.json', apis: 'Node and a browser' },
] as const;

/** Runs tsc on one project under `root`. Returns its exit code and printed errors. */
export function typecheck(
  root: string,
  project: string,
  options: readonly string[] = [],
): { readonly code: number; readonly output: string } {
  const compiler = join(dirname(createRequire(import.meta.url).resolve('typescript/package.json')), 'bin', 'tsc');
  // An incremental second run takes a fifth of the time.
  const incremental = ['--incremental', '--tsBuildInfoFile', join('test-results', 'types', `${project}.tsbuildinfo`)];
  const args = [compiler, '--project', project, '--pretty', 'false', ...incremental, ...options];
  const run = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
  if (run.error) throw run.error;
  return { code: run.status ?? 1, output: run.stdout + run.stderr };
}

function main(): void {
  let failed = 0;
  for (const { file, apis } of PROJECTS) {
    const { code, output } = typecheck(process.cwd(), file, process.argv.slice(2));
    process.stdout.write(output);
    console.log(`${code === 0 ? 'ok    ' : 'failed'} ${file} (${apis})`);
    if (code !== 0) failed++;
  }
  console.log(`${PROJECTS.length - failed} projects passed, ${failed} failed`);
  if (failed > 0) process.exitCode = 1;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) main();
