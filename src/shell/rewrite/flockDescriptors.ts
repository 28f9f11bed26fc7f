/** Supports `exec 9< FILE; flock 9`. A lock needs the file's path, which just-bash does not keep for read-only descriptors. */
import { isNode, literalOf, type Redirection } from './syntaxTree.ts';

/** Opens read-write every descriptor that the script locks. @param script changed in place */
export function openForLocks(script: unknown): void {
  const locked = new Set<string>();
  const opened: Redirection[] = [];
  const visit = (node: unknown): void => {
    if (Array.isArray(node)) node.forEach(visit);
    else if (typeof node === 'object' && node !== null) {
      if (isNode(node) && 'redirections' in node) opened.push(...node.redirections);
      if (isNode(node) && node.type === 'SimpleCommand' && literalOf(node.name) === 'flock')
        locked.add(literalOf(node.args.at(-1)) ?? '');
      Object.values(node).forEach(visit);
    }
  };
  visit(script);
  for (const each of opened) if (each.operator === '<' && locked.has(String(each.fd))) each.operator = '<>';
}
