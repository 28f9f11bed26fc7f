/** The places at which `Words` lets Chinese text wrap. */
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { Words } from '../../../src/ui/components/Words.tsx';

/** The text with a bar at each `wbr`. */
function breaksOf(text: string): string {
  return renderToStaticMarkup(<Words>{text}</Words>)
    .replaceAll('<wbr/>', '|')
    .replace(/<[^>]+>/g, '');
}

it.each([
  ['写入成功', '写入|成功'],
  ['多数派落盘后才能提交', '多数派落盘后|才能|提交'],
  ['另一份还在慢链路上', '另一份|还|在慢链路上'],
  ['watch 紧接着开始', 'watch 紧接着|开始'],
  ['n1 宕机，n2 当选（任期 2）。', 'n1 宕机，|n2 当选|（任期 2）。'],
])('breaks %s between words only', (text, expected) => {
  expect(breaksOf(text)).toBe(expected);
});

it('leaves a text without Chinese as it is', () => {
  expect(renderToStaticMarkup(<Words>n1 has crashed.</Words>)).toBe('n1 has crashed.');
});
