/** Normalizes invocations of etcdctl and etcdutl: by path, through sudo, with variable assignments, or inside a container. */
import { serverArgumentsOf } from './etcdRelease.ts';
import { membersIn } from './memberNames.ts';
import type { TokenizedLine } from './tokenize.ts';

/** Options of sudo that take a value. */
const SUDO_VALUES = /^-[ugpCrtTh]$/;
const ASSIGNMENT = /^[A-Za-z_]\w*=/;
/** Container tools, and their subcommands that run a program. */
const CONTAINER_TOOLS = /^(?:(?:docker|podman)(?:-compose)?|nerdctl|kubectl|crictl|ctr|oc|k3s|microk8s(?:\.kubectl)?|minikube)$/;
const RUN_SUBCOMMANDS = /^(?:exec|run|rsh)$/;
const SHELL = /^(?:[^=\s]*\/)?(?:ba|da|a|k|z)?sh$/;

/** Removes sudo and container wrappers from a command, and the directory from `etcdctl`. */
export function stripWrappers({ assignments, words }: TokenizedLine): TokenizedLine {
  const { first, assignmentCount } = locateCommand(words);
  const [name = '', ...args] = words.slice(first);
  return {
    assignments: first === 0 ? assignments : [...assignments, ...words.slice(first - assignmentCount, first).map(toAssignment)],
    words: words.length === first ? [] : [canonicalProgramName(name), ...args],
  };
}

/** Maps any path of etcdctl or etcdutl to its bare name, and ash or ksh to `sh`. Other names are unchanged. */
export function canonicalProgramName(name: string): string {
  const tool = /^(?:[^=]*\/)?(etcdctl|etcdutl)(?:\.exe)?$/.exec(name)?.[1];
  return tool ?? (/^(?:\/(?:usr\/)?bin\/)?[ak]sh$/.test(name) ? 'sh' : name);
}

/** Whether a name is `etcdctl`, with or without a path. */
export function isEtcdctl(name: string): boolean {
  return canonicalProgramName(name) === 'etcdctl';
}

/**
 * Finds the real command after `sudo -E`, or etcdctl or `sh -c` after `docker exec NAME` and the like. The console has one machine
 * and no permissions, so wrappers are skipped.
 *
 * @returns the index of the command, and the number of variable assignments directly before it
 */
export function locateCommand(words: readonly string[]): { readonly first: number; readonly assignmentCount: number } {
  let first = 0;
  if (words[0] === 'sudo') {
    first = 1;
    while (words[first]?.startsWith('-')) first += SUDO_VALUES.test(words[first] ?? '') ? 2 : 1;
    while (ASSIGNMENT.test(words[first] ?? '')) first++;
  }
  if (words[first] === 'env') {
    const at = words.findIndex((word, place) => place > first && !ASSIGNMENT.test(word));
    if (at > 0 && serverArgumentsOf(words.slice(at)) !== undefined) first = at;
  }
  if (CONTAINER_TOOLS.test(words[first] ?? '')) {
    const subcommandIndex = words.findIndex((word, at) => at > first && RUN_SUBCOMMANDS.test(word));
    const commandIndex = words.findIndex((word, at) => at > subcommandIndex && isWrappedCommand(word, words[at + 1]));
    if (subcommandIndex > 0 && commandIndex > 0) first = commandIndex;
  }
  let assignmentCount = 0;
  while (assignmentCount < first && ASSIGNMENT.test(words[first - assignmentCount - 1] ?? '')) assignmentCount++;
  return { first, assignmentCount };
}

/** The member whose container {@link locateCommand} skips; 0 if its name has no member's number, undefined without a container. */
export function skippedContainerOf(words: readonly string[]): number | undefined {
  const skipped = words.slice(0, locateCommand(words).first).filter((word) => !word.includes('='));
  const tool = skipped.find((word) => CONTAINER_TOOLS.test(word));
  return tool === undefined ? undefined : (membersIn(skipped, tool).at(-1) ?? 0);
}

function isWrappedCommand(word: string, next = ''): boolean {
  return /^etcd[cu]tl$/.test(canonicalProgramName(word)) || (SHELL.test(word) && /^-\w*c$/.test(next));
}

function toAssignment(word: string): readonly [name: string, value: string] {
  const equals = word.indexOf('=');
  return [word.slice(0, equals), word.slice(equals + 1)];
}
