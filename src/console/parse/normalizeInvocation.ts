/** Normalizes invocations of etcdctl and etcdutl: by path, through sudo, with variable assignments, or inside a container. */
import { serverArgumentsOf } from './etcdRelease.ts';
import { EXEC_VALUES } from './remoteCommand.ts';
import type { TokenizedLine } from './tokenize.ts';

/** Options of sudo that take a value. */
const SUDO_VALUES = /^-[ugpCrtTh]$/;
const ASSIGNMENT = /^[A-Za-z_]\w*=/;
/** Container tools, and their subcommands that run a program. */
const CONTAINER_TOOLS = /^(?:(?:docker|podman)(?:-compose)?|nerdctl|kubectl|crictl|ctr|oc|k3s|microk8s(?:\.kubectl)?|minikube)$/;
const RUN_SUBCOMMANDS = /^(?:exec|run|rsh)$/;
const SHELL = /^(?:[^=\s]*\/)?(?:ba|da|a|k|z)?sh$/;
/** A container does not inherit the console's endpoints. */
export const CLEAR_ENDPOINTS = 'ETCDCTL_ENDPOINTS=';

/** Removes sudo and container wrappers from a command, and the directory from `etcdctl`. */
export function stripWrappers({ assignments, words }: TokenizedLine): TokenizedLine {
  const first = locateCommand(words);
  const [name = '', ...args] = words.slice(first);
  const cleared = locateContainer(words).length === 0 ? [] : [CLEAR_ENDPOINTS];
  return {
    assignments: [...assignments, ...[...cleared, ...locateAssignments(words).map((at) => words[at] ?? '')].map(toAssignment)],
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
 * Returns the index of the real command after `sudo -E`, or of etcdctl or `sh -c` after `docker exec NAME` and the like. The
 * console has one machine and no permissions, so wrappers are skipped.
 */
export function locateCommand(words: readonly string[]): number {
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
  return first;
}

/** The indexes of the assignments in the skipped wrappers, as in `docker exec -e A=1 NAME env B=2`. */
export function locateAssignments(words: readonly string[]): readonly number[] {
  return words.slice(0, locateCommand(words)).flatMap((word, at) => (ASSIGNMENT.test(word) ? at : []));
}

/**
 * The indexes of a skipped container tool and of the words that may name its container. `run` starts a new one, so it has no name.
 */
export function locateContainer(words: readonly string[]): readonly number[] {
  const skipped = words.slice(0, locateCommand(words));
  const tool = skipped.findIndex((word) => CONTAINER_TOOLS.test(word));
  const exec = skipped.findIndex((word) => word === 'exec' || word === 'rsh');
  const isName = (word: string, at: number) =>
    exec > 0 && at > exec && !/^-|=/.test(word) && !EXEC_VALUES.test(words[at - 1] ?? '');
  return tool < 0 ? [] : [tool, ...skipped.flatMap((word, at) => (isName(word, at) ? at : []))];
}

function isWrappedCommand(word: string, next = ''): boolean {
  return /^etcd[cu]tl$/.test(canonicalProgramName(word)) || (SHELL.test(word) && /^-\w*c$/.test(next));
}

function toAssignment(word: string): readonly [name: string, value: string] {
  const equals = word.indexOf('=');
  return [word.slice(0, equals), word.slice(equals + 1)];
}
