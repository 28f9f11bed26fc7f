/** Parses source files and walks their syntax trees, for the import, path and size checks. */
import { parseSync } from 'vite';

/** A syntax tree node (ESTree with TypeScript extensions), reduced to the fields that the checks use. */
export interface Node {
  readonly type: string;
  readonly start: number;
  readonly [field: string]: unknown;
}

/** A reference to another file: a `static` import, a `dynamic` import, or the `url` of a worker or asset. */
export interface Reference {
  readonly kind: 'static' | 'dynamic' | 'url';
  /** As written, e.g. `./layers.ts` or `react`. */
  readonly specifier: string;
}

/** A comment's text and offsets. */
export interface Comment {
  readonly start: number;
  readonly end: number;
  readonly value: string;
}

/** Parses JavaScript or TypeScript, by file extension, into a syntax tree and syntax errors. */
export function parse(
  file: string,
  text: string,
): { readonly program: Node; readonly errors: readonly { at: number; message: string }[] } {
  const { program, errors } = parseSync(file, text);
  return {
    program: program as unknown as Node, // only read, by fields that are checked when used
    errors: errors.map((error) => ({ at: error.labels[0]?.start ?? 0, message: error.message })),
  };
}

/** Much faster than `parse`, because the parser transfers the tree to JavaScript only when it is read. */
export function commentsOf(file: string, text: string): readonly Comment[] {
  return parseSync(file, text).comments;
}

/** Visits a node and its descendants in preorder; `field` is the parent's property that holds the node. */
export function walk(
  node: Node,
  visit: (node: Node, parent: Node | undefined, field: string) => void,
  parent?: Node,
  field = '',
): void {
  visit(node, parent, field);
  for (const name in node) {
    const value = node[name];
    if (isNode(value)) walk(value, visit, node, name);
    else if (Array.isArray(value)) for (const child of value) if (isNode(child)) walk(child, visit, node, name);
  }
}

export function isNode(value: unknown): value is Node {
  return typeof value === 'object' && value !== null && typeof (value as { type?: unknown }).type === 'string';
}

/** The target of an import, a re-export, an `import()`, an `import('…')` type or a `new URL('…', import.meta.url)`. */
export function referenceOf(node: Node): Reference | undefined {
  switch (node.type) {
    case 'ImportDeclaration':
    case 'ExportNamedDeclaration':
    case 'ExportAllDeclaration':
    case 'TSImportType':
      return reference('static', node.source);
    case 'ImportExpression':
      return reference('dynamic', node.source);
    case 'NewExpression': {
      if (!isNode(node.callee) || node.callee.name !== 'URL') return undefined;
      const [path, base] = node.arguments as readonly Node[]; // the parser gives every call a list
      return base?.type === 'MemberExpression' && isNode(base.object) && base.object.type === 'MetaProperty'
        ? reference('url', path)
        : undefined;
    }
    default:
      return undefined;
  }
}

/** The value of a string literal or of a template without substitutions; otherwise undefined. */
export function textOf(node: unknown): string | undefined {
  if (!isNode(node)) return undefined;
  if (node.type === 'Literal' && typeof node.value === 'string') return node.value;
  if (node.type !== 'TemplateLiteral') return undefined;
  // In ESTree, a template has one more of these than it has substitutions.
  const quasis = node.quasis as readonly { readonly value: { readonly cooked?: string } }[];
  return quasis.length === 1 ? quasis[0]?.value.cooked : undefined;
}

function reference(kind: Reference['kind'], source: unknown): Reference | undefined {
  const specifier = textOf(source);
  return specifier === undefined ? undefined : { kind, specifier };
}
