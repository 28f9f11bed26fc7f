/** Links of other copies, as people paste them. */
import { expect, test } from 'vitest';
import { readPastedLink } from '../../../src/ui/app/pastedLink.ts';

test.each([
  [' http://localhost:8080/?unsafe=no-fsync#run=1ab\n> cd ', { type: 'run', address: '1abcd' }],
  ['file:///C:/my files/a.html#assignment=1ab', { type: 'document', hash: '#assignment=1ab' }],
  ['#submission=1ab', { type: 'document', hash: '#submission=1ab' }],
  ['https://example.org/?lesson=a#top', { type: 'content', link: { kind: 'lesson', id: 'a' } }],
  ['https://example.org/?live', undefined],
  ['', undefined],
  ['https://example.org/?preset=paper', { type: 'preset', preset: 'paper' }],
])('reads %j', (text, expected) => {
  expect(readPastedLink(text)).toEqual(expected);
});
