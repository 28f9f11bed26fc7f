/**
 * Copies a built-in lesson's source with its texts in one language. It edits the text in place, which keeps comments and layout.
 */
import { isNode, isPair, isScalar, parseDocument, visit } from 'yaml';
import type { Language } from '../../i18n/index.ts';
import { headerLines, START_TEXTS } from './texts.ts';

export function copyLesson(source: string, id: string, language: Language): string {
  const document = parseDocument(source);
  let copy = '';
  let copiedUpTo = 0;
  visit(document, {
    Map(_, map, ancestors) {
      const text = map.get(language, true);
      if (!isScalar(text)) return;
      const parent = ancestors.at(-1);
      // The text moves up to the line of its key.
      copy += isPair(parent) ? `${source.slice(copiedUpTo, rangeOf(parent.key)[1])}: ` : source.slice(copiedUpTo, rangeOf(map)[0]);
      copy += source.slice(...rangeOf(text));
      copiedUpTo = rangeOf(map.flow ? map : map.items.at(-1)?.value)[1];
    },
  });
  const texts = START_TEXTS[language];
  const header = headerLines(id, texts.copyTitle(String(document.getIn(['title', language]))), texts);
  return (copy + source.slice(copiedUpTo)).replace(/^chapter:.*\n/m, '').replace(/^title:.*/m, () => header.join('\n'));
}

function rangeOf(node: unknown): readonly [start: number, end: number] {
  const [start = 0, end = 0] = (isNode(node) && node.range) || [];
  return [start, end];
}
