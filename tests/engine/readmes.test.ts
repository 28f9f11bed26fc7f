/** The READMEs of the engine map concepts to code, as "`name`, `name` in `file`". A rename or a move must not outdate them. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { isNode, parse, walk } from '../../scripts/checks/syntaxTree.ts';

const REFERENCE = /((?:`\w+`, )*`\w+`) in `(\w+\.ts)`/g;
const DECLARATIONS = new Set(['FunctionDeclaration', 'TSInterfaceDeclaration', 'TSPropertySignature']);

/** The functions, interfaces and fields that a file declares. Imports and calls do not count. */
function declaredNames(file: string): readonly string[] {
  const names: string[] = [];
  walk(parse(file, readFileSync(file, 'utf8')).program, (node) => {
    const name = node.id ?? node.key;
    if (DECLARATIONS.has(node.type) && isNode(name)) names.push(String(name.name));
  });
  return names;
}

test.each(['src/engine/raft', 'src/engine/kv'])('each name in the README of %s is declared in the file given for it', (folder) => {
  const references = [...readFileSync(`${folder}/README.md`, 'utf8').matchAll(REFERENCE)];
  expect(references).not.toHaveLength(0);
  for (const [, names = '', file] of references) {
    const declared = declaredNames(`${folder}/${file}`);
    for (const name of names.replaceAll('`', '').split(', ')) expect.soft(declared, file).toContain(name);
  }
});
