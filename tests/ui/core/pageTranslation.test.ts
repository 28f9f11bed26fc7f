// @vitest-environment happy-dom
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { writeText } from '../../../src/ui/core/rendering/domWrites.ts';

test('a painter keeps a translation until its text changes', async () => {
  const element = document.createElement('b');
  writeText(element, 'expired');
  await Promise.resolve();
  element.innerHTML = '<font>abgelaufen</font>';
  writeText(element, 'expired');
  await Promise.resolve();
  expect(element.textContent).toBe('abgelaufen');
  writeText(element, 'renewed');
  await Promise.resolve();
  expect(element.textContent).toBe('renewed');
});

test('every element for code, input or output says whether it is translated', () => {
  const files = readdirSync('src/ui', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.tsx'))
    .map((file) => `src/ui/${file}`);
  expect(files).not.toEqual([]);
  expect(files.filter((file) => /<(code|pre|samp|kbd)\b(?![^>]*translate=)/.test(readFileSync(file, 'utf8')))).toEqual([]);
});
