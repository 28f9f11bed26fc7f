/** The shell state available to the static analysis of a script, and its error for an unsupported construct. */
import type { ScriptNode } from 'just-bash';
import { type Hint, isHostProgram } from '../../console/index.ts';
import { isNode } from './syntaxTree.ts';

/** The session that a script is analyzed in. */
export interface AnalysisContext {
  /** Whether there is a program, a builtin or a function of that name. */
  knows(name: string): boolean;
  /** Undefined if the text does not parse. */
  read(text: string): ScriptNode | undefined;
}

/** An unsupported construct or a missing program in a script. */
export interface ScriptError {
  readonly text: string;
  readonly hint: Hint | undefined;
  /** From 1. */
  readonly line: number;
}

/** Programs that print the names of containers or pods to run a command in. */
export const CONTAINER_TOOLS = /^(?:kubectl|docker|docker-compose|podman|nerdctl|crictl|oc|minikube)$/;

/** True if no such command exists. A path to the user's own script does not count as missing. */
export function isMissing(name: string, context: Pick<AnalysisContext, 'knows'>): boolean {
  const plain = name.replace(/^\/(?:usr\/)?(?:local\/)?s?bin\//, '');
  return !context.knows(plain) && (!plain.includes('/') || isHostProgram(plain));
}

/** Names of the functions that a script defines. */
export function collectFunctions(node: unknown, names: Set<string>): void {
  if (Array.isArray(node)) for (const item of node) collectFunctions(item, names);
  else if (typeof node === 'object' && node !== null) {
    if (isNode(node) && node.type === 'FunctionDef') names.add(node.name);
    for (const part of Object.values(node)) collectFunctions(part, names);
  }
}
