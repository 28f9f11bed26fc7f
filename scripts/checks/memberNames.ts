/** Rejects code that builds a member's name itself, or looks it up in a frame. Only `memberName` names a member. */
import { isNode, type Node } from './syntaxTree.ts';

/** These define etcd's own names and stored ids, or repeat what the user has typed, which may be `n0`. */
const EXEMPT = /^src\/(base\/memberName\.ts|sim\/|lessons\/conditions\/|runs\/faults\/text\.ts|compiler\/readSteps\.ts)/;
const ENDS_WITH_N = /(?<![\w\\])n$/;

/** Says how a syntax node copies `memberName`, or returns undefined if it does not. `text` is the source of the file. */
export function memberNameError(node: Node, file: string, text: string): string | undefined {
  return isCopy(node, text) && !EXEMPT.test(file) ? 'names a member itself: call memberName of src/base' : undefined;
}

function isCopy(node: Node, text: string): boolean {
  const sourceOf = (part: unknown) => (isNode(part) ? text.slice(Number(part.start), Number(part.end)) : '');
  switch (node.type) {
    case 'TemplateLiteral':
      return /(?<![\w\\])n\$\{/.test(sourceOf(node));
    case 'JSXText':
      return ENDS_WITH_N.test(sourceOf(node)) && text[Number(node.end)] === '{';
    case 'BinaryExpression':
      return node.operator === '+' && sourceOf(node.left) === "'n'";
    case 'MemberExpression':
      return /\bmembers\[.* - 1\]\??\.name$/.test(sourceOf(node));
    default:
      return false;
  }
}
