// @vitest-environment happy-dom
/** Which asterisks of a lesson's text are emphasis, as it is drawn and as it is spoken. */
import { act } from 'react';
import { expect, test } from 'vitest';
import { escapeAsterisks } from '../../../../src/base/index.ts';
import { LESSONS, loadLesson } from '../../../../src/lessons/index.ts';
import { AppProvider } from '../../../../src/ui/core/appContext.tsx';
import { InlineMarkup, stripMarkup } from '../../../../src/ui/regions/annotations/InlineMarkup.tsx';
import { createInlineApp } from '../../learn/tutorial/inlineApp.ts';
import { createTestRoot } from '../../testRoot.ts';

function draw(text: string) {
  const page = document.createElement('div');
  const root = createTestRoot(page);
  act(() =>
    root.render(
      <AppProvider app={createInlineApp(false)}>
        <InlineMarkup>{text}</InlineMarkup>
      </AppProvider>,
    ),
  );
  return { text: page.textContent, emphasized: [...page.querySelectorAll('em')].map(({ textContent }) => textContent) };
}

test.each([
  'Does Raft need 2*f+1 or 3*f+1 members?',
  '5 * 2 * 1',
  '5*2*1 and 2**3**4',
  'n*(n-1) and (a)*(b)*(c)',
  'α*β*γ',
  'Keys /jobs/*/state and /pods/*/name need f* or 2*(f+1) members',
  '*.yaml and *all of 2*(f+1)',
  '/jobs/* or /pods/*, /a/*,/b/* and *.yaml,*.json',
  'Raft 需要2*f+1还是3*f+1个节点？',
  '2*节点数+3*副本数',
  '节点数*2*副本数',
  '超时*2，心跳*3',
])('the asterisks stay in %s', (text) => {
  expect(draw(text)).toEqual({ text, emphasized: [] });
  expect(stripMarkup(text)).toBe(text);
  expect(escapeAsterisks(text)).toBe(text);
});

test.each([
  ['A *quorum* (*2 of 3*) is *3*.', 'A quorum (2 of 3) is 3.', ['quorum', '2 of 3', '3']],
  ['每台是一个*节点*，由*Leader*排序', '每台是一个节点，由Leader排序', ['节点', 'Leader']],
  ['2*f+1 is a *majority* of 3*f', '2*f+1 is a majority of 3*f', ['majority']],
  ['Then *run `get x` again*.', 'Then run get x again.', ['run get x again']],
  ['*`put` 和 `get`*', 'put 和 get', ['put 和 get']],
  ['*reads*/*writes*', 'reads/writes', ['reads', 'writes']],
  ['长\\*宽\\*高, \\*not\\* but *2\\*f*', '长*宽*高, *not* but 2*f', ['2*f']],
  ['*a `*b*` and `\\*`', '*a *b* and \\*', []],
])('%s reads as %s', (source, text, emphasized) => {
  expect(draw(source)).toEqual({ text, emphasized });
  expect(stripMarkup(source)).toBe(text);
});

test.each(['*a* and 2*f', '长*宽*高', 'a \\* b'])('the plain text %s can be escaped', (text) => {
  expect(stripMarkup(escapeAsterisks(text))).toBe(text);
});

test('every asterisk in the prose of a built-in lesson is emphasis', { tags: 'long' }, async () => {
  const texts: string[] = [];
  const collect = (key: string, value: unknown) => {
    if ((key === 'en' || key === 'zh') && typeof value === 'string') texts.push(value);
    return value;
  };
  for (const { id } of LESSONS) JSON.stringify(await loadLesson(id), collect);
  const withAsterisks = texts.map((text) => text.replace(/`[^`]+`/g, '`code`')).filter((text) => text.includes('*'));
  expect(withAsterisks.length).toBeGreaterThan(100);
  expect(withAsterisks.filter((text) => stripMarkup(text).includes('*'))).toEqual([]);
});
