/** Builds the Go, Python and Java test clients, and installs their libraries. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

export interface Client {
  readonly language: string;
  /** The executable and its arguments. */
  readonly command: readonly [string, ...string[]];
}

const HERE = 'scripts/clients';
const ETCD3GW = 'etcd3gw==2.8.0';

/**
 * Builds the Go client and the real etcdctl.
 * @returns undefined if the build failed; the reason has been printed
 */
export function buildGo(folder: string): Client | undefined {
  const isBuilt = make('Go', [['go', 'build', '-o', `${folder}/`, './programs', './etcdctl']], `${HERE}/go`);
  return isBuilt ? { language: 'Go', command: [join(folder, 'programs')] } : undefined;
}

/**
 * Builds the real etcd and etcdutl.
 * @returns whether that succeeded; the reason has been printed otherwise
 */
export function buildEtcd(folder: string): boolean {
  return make('Go', [['go', 'build', '-o', `${folder}/`, './etcd', 'go.etcd.io/etcd/etcdutl/v3']], `${HERE}/go`);
}

/** Prepares the Python and Java clients, skipping a language that is not installed. */
export function buildOthers(folder: string): readonly Client[] {
  const python = join(folder, 'python');
  const jars = join(folder, 'jars');
  const hasPython = make('Python', [
    ['python3', '-m', 'venv', python],
    [join(python, 'bin/pip'), 'install', '--quiet', ETCD3GW],
  ]);
  const hasJava = make('Java', [['mvn', '-q', '-B', 'dependency:copy-dependencies', `-DoutputDirectory=${jars}`]], `${HERE}/java`);
  return [
    ...(hasPython ? [{ language: 'Python', command: [join(python, 'bin/python'), `${HERE}/python/programs.py`] as const }] : []),
    ...(hasJava ? [{ language: 'Java', command: ['java', '-cp', join(jars, '*'), `${HERE}/java/Programs.java`] as const }] : []),
  ];
}

function make(language: string, steps: readonly (readonly [string, ...string[]])[], cwd = '.'): boolean {
  for (const [program, ...args] of steps) {
    const { status, error } = spawnSync(program, args, { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
    if (status === 0) continue;
    console.log(error === undefined ? `could not build the ${language} client` : `${language} is not available: ${error.message}`);
    return false;
  }
  return true;
}
