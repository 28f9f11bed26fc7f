/** Features that the oldest supported browsers, or pages on plain http, do not have. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { GRAPHEME } from '../../src/ui/features/imageExport/captureText.ts';

const SOURCE = new URL('../../src/', import.meta.url);

/** The matches of a pattern in the page's sources, outside block comments. */
function findInSources(files: RegExp, pattern: RegExp): string[] {
  return readdirSync(SOURCE, { recursive: true, encoding: 'utf8' })
    .filter((path) => files.test(path) && !path.startsWith('cli'))
    .flatMap((path) => {
      const code = readFileSync(new URL(path, SOURCE), 'utf8').replace(/\/\*[\s\S]*?\*\//g, '');
      return (code.match(pattern) ?? []).map((found) => `${path}: ${found}`);
    });
}

it('uses none of the APIs that the type checker accepts but those browsers lack', () => {
  const missing =
    /Intl\.Segmenter|crypto\.(?:subtle|randomUUID)|AbortSignal\.any|URL\.(?:canParse|parse)|\.(?:checkVisibility|showPopover)\(/g;
  // `splitWords` first checks that the browser has a segmenter.
  expect(new Set(findInSources(/\.tsx?$/, missing))).toEqual(new Set(['ui/core/format/splitWords.ts: Intl.Segmenter']));
});

it('gives each custom property of a backdrop a fallback', () => {
  expect(findInSources(/\.css$/, /::backdrop[^}]*var\([\w-]+\)/g)).toEqual([]);
});

it.each(['集群的日志/key', 'e\u0301te\u0301', 'a👩🏽‍💻🇨🇳🇩🇪1️⃣𠮷'])(
  'splits %s for an exported image as Intl.Segmenter does',
  (text) => {
    expect(text.match(GRAPHEME)).toEqual([...new Intl.Segmenter().segment(text)].map(({ segment }) => segment));
  },
);
