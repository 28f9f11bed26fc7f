/** The examples of run files in docs/formats.md are valid. */
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { utf8Encode } from '../../src/base/index.ts';
import { readRunFile } from '../../src/runs/index.ts';

const formats = readFileSync(new URL('../../docs/formats.md', import.meta.url), 'utf8');
const page = formats.split(/^## /m).find((section) => section.startsWith('Run files')) ?? '';
const read = (text: string) => readRunFile(utf8Encode(text));

it('reads the example', () => {
  const [example = ''] = /^\{\n[\s\S]*?\n\}$/m.exec(page) ?? [];
  expect(read(example)).toMatchObject({ ok: true, value: { ignored: [] } });
});

it('reads every action, from the version that its row names', () => {
  const rows = [...page.matchAll(/^(.*)\| `(\{ "at".*?\})` \|$/gm)];
  expect(rows.length).toBeGreaterThan(8);
  for (const [, meaning = '', action] of rows) {
    const isRead = (version: number) => read(`{"format": "etcdscope run ${version}", "journal": [${action}]}`).ok;
    const since = Number(/Version (\d)/.exec(meaning)?.[1] ?? 1);
    expect([isRead(since - 1), isRead(since)], action).toEqual([false, true]);
  }
});

it('reads every mark', () => {
  const marks = [...page.matchAll(/^\{ "at".*\}$/gm)].map(([mark]) => mark);
  expect(marks).toHaveLength(2);
  expect(read(`{"format": "etcdscope run 1", "marks": [${marks}]}`)).toMatchObject({ ok: true, value: { ignored: [] } });
});

it('reads the lines of a console', () => {
  const [tab] = /^\{ "client".*\}$/m.exec(page) ?? [];
  expect(read(`{"format": "etcdscope run 1", "consoles": {"tabs": [${tab}]}}`)).toMatchObject({
    ok: true,
    value: { ignored: [], run: { consoles: { tabs: [{ lines: [{ exit: 1 }, {}] }] } } },
  });
});
