// @vitest-environment happy-dom
/** The text items of an exported image, for a sentence that `Words` has split. */
import { expect, it, vi } from 'vitest';
import { captureHtmlText } from '../../../../src/ui/features/imageExport/captureText.ts';

it('joins the words of each line', () => {
  const sentence = document.createElement('span');
  sentence.innerHTML = '写入<wbr>成功，<wbr>已经<wbr>提交';
  const words = [...sentence.childNodes].filter((node) => node instanceof Text);
  vi.spyOn(Range.prototype, 'getClientRects').mockImplementation(function (this: Range) {
    const top = words.indexOf(this.startContainer as Text) < 2 ? 0 : 20;
    return [{ top, left: 0, height: 20 }] as unknown as DOMRectList;
  });
  const style = { color: 'rgb(0, 0, 0)', fontSize: '16px', textShadow: 'none' } as CSSStyleDeclaration;
  const measure = { font: '', measureText: () => ({ fontBoundingBoxAscent: 12, fontBoundingBoxDescent: 4 }) as TextMetrics };
  const items = words.flatMap((word) => captureHtmlText(word, style, 1, measure));
  expect(items).toMatchObject([{ text: '写入成功，' }, { text: '已经提交' }]);
});
