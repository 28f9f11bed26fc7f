/** The shell of one console session. just-bash is lazy-loaded when a line first needs it. */
import type { Scripts } from '../console/index.ts';
import type { LoadedShell, ScriptsOptions } from './lazyEntry.ts';
import { execNeedsShell } from './rewrite/execCommand.ts';
import type { MissingValues } from './rewrite/missingPrograms.ts';
import { Clock } from './system/clock.ts';
import { isShellName } from './system/commandNames.ts';
import { absolutePath, FOLDERS, foldersOf, HOME } from './system/paths.ts';

/** The commands that read or write snapshots. Only the shell sees shared files. */
const SNAPSHOT_COMMAND = /\bsnap\w* /;

/** Files, functions and the working directory last as long as the returned object. */
export function createScripts(options: ScriptsOptions = {}): Scripts {
  return scriptsFrom(
    { clock: new Clock(() => 0), files: [], functions: new Set(), missingValues: new Map(), shell: undefined },
    options,
  );
}

/** The state that a shell starts from. */
interface Origin {
  /** Shared, like the file system that it stamps. */
  readonly clock: Clock;
  /** Files that commands saved before the shell was loaded. */
  readonly files: readonly (readonly [path: string, data: string, written: Date])[];
  readonly functions: ReadonlySet<string>;
  readonly missingValues: MissingValues;
  readonly shell: LoadedShell | undefined;
}

function scriptsFrom(origin: Origin, options: ScriptsOptions): Scripts {
  const files = [...origin.files];
  const { clock } = origin;
  const functions = new Set(origin.functions);
  const missingValues = new Map(origin.missingValues);
  let shell = origin.shell?.fork(functions, missingValues);
  let saving: Promise<void> | undefined;
  const save: Scripts['save'] = (path, data) => {
    if (shell === undefined) files.push([absolutePath(HOME, path), data, clock.stamp()]);
    else shell.save(path, data);
  };
  const read: Scripts['read'] = async (path) => {
    if (shell !== undefined) return await shell.read(path);
    return files.findLast(([saved]) => saved === absolutePath(HOME, path))?.[1];
  };
  return {
    fork: () => scriptsFrom({ clock, files, functions, missingValues, shell }, {}),
    startClock: (now) => {
      clock.source = now;
    },
    isShellCommand: (name) => isShellName(name) || functions.has(name),
    needsShell: (line, env) => {
      if (options.sharedFiles !== undefined && SNAPSHOT_COMMAND.test(line)) return true;
      const isEmpty = (name: string) => name.startsWith('$') && (env[name.slice(1)] ?? '') === '';
      const uses = (name: string) => new RegExp(`\\$\\{?${name.slice(1)}\\b`).test(line);
      return (
        execNeedsShell(line, (name) => functions.has(name)) || [...missingValues.keys()].some((name) => isEmpty(name) && uses(name))
      );
    },
    loaded: () => (saving === undefined ? shell : undefined),
    load: async () => {
      if (saving !== undefined) await saving;
      if (shell !== undefined) return shell;
      const { createBash } = await import('./lazyEntry.ts');
      shell ??= createBash(functions, missingValues, files, clock, options);
      return shell;
    },
    save,
    saveLater: ({ path, isAppended }, data) => {
      saving = data.then(async (arrived) => {
        const kept = isAppended ? await read(path) : undefined;
        save(path, (kept ?? '') + arrived);
        saving = undefined;
      });
    },
    hasFolder: (path) => {
      if (shell !== undefined) return shell.hasFolder(path);
      const folder = absolutePath(HOME, path);
      return FOLDERS.includes(folder) || files.some(([saved]) => foldersOf(saved).includes(folder));
    },
    hasUserData: () => shell?.hasUserData() ?? files.length > 0,
    read,
  };
}
