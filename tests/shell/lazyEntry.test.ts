/**
 * Compares the prompt with a real bash. The files in `testdata` have scripts with bash's output and exit status.
 *
 * @module-tag long
 */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openPrompt } from './support.ts';

const blocks = ['bash', 'exact'].flatMap((name) =>
  readFileSync(new URL(`testdata/${name}.txt`, import.meta.url), 'utf8')
    .split(/^====\n/m)
    .slice(1),
);

test.each(blocks.map((block) => [block.split('\n')[0], block]))('%s', async (_, block) => {
  const [, script = '', status = '', printed = ''] = /^([\s\S]*?)^---- (\d+)\n([\s\S]*)$/m.exec(block) ?? [];
  const entered = await openPrompt().paste(script);
  const out = entered.map((each) => each.out).join('');
  expect(out.endsWith('\n') || out === '' ? out : `${out}\\\n`).toBe(printed);
  expect(entered.at(-1)?.exit).toBe(Number(status));
});
