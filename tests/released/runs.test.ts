/** Run files and links of earlier releases open whole. `commands.txt` has their trace hashes. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { decodeRunLink, readRunFile, writeRunFile } from '../../src/runs/index.ts';

const fileOf = (name: string) => readFileSync(new URL(`recorded/${name}`, import.meta.url), 'latin1');
const links = ['4eb0599c', '2a0f1a36', 'e565cf13', '88d38432', '1fda3903', 'e080805f', '1f2f5c16', '21839cd2'].flatMap((release) =>
  Object.entries<string>(JSON.parse(fileOf(`${release}/links.json`))).map(([name, hash]) => [`${release}/${name}`, hash] as const),
);
for (const release of ['ba615d7e', '2a0f1a36', 'e565cf13', '1fda3903', 'c8514528', 'b20cb4c2', 'e080805f', '1f2f5c16', '21839cd2'])
  links.push([`${release}/run`, JSON.parse(fileOf(`${release}/run.json`)).hash]);

function writtenAgain(read: ReturnType<typeof readRunFile>): unknown {
  if (!read.ok) expect.fail(JSON.stringify(read.error));
  return JSON.parse(writeRunFile(read.value.run));
}

test.each(links)('the file and the link of %s lose no field', (name, hash) => {
  const file = fileOf(`${name}.etcdscope.json`);
  const { $schema, ...inFile } = JSON.parse(file);
  expect(writtenAgain(readRunFile(file))).toMatchObject(inFile);
  // A link may omit these two, to stay short.
  const { consoles, digests, ...inLink } = inFile;
  expect(writtenAgain(decodeRunLink(hash.slice('#run='.length)))).toMatchObject(inLink);
});
