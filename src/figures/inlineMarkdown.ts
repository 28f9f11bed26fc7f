/** Removes the markers of Markdown's code spans and emphasis. Those inside a command, or after a backslash, stay. */
import type { Source } from './textSource.ts';

/** No marker may stand between two digits: `**1**2` must not become 12. */
const SPAN = /(?<![\p{L}\d*`_])(\*{1,3}|`{1,3}|_{1,2}(?=[\p{L}\d]))(\S(?:.*?\S)??)\1(?![*`_]|(?<!:\1)[\p{L}\d])/gu;

export function withoutInlineMarkdown(source: Source): Source {
  // The syntax masks with underscores, which would be taken for markers.
  const masked = source.syntax.replace(/\(_*\)|__/g, (mask, at: number) =>
    source.text[at] === '_' ? mask : '.'.repeat(mask.length),
  );
  const spans = [...masked.matchAll(SPAN)];
  const entries = spans.map(([, , content = '']) => content).filter((content) => /^(?:t?\d|[-?[])/i.test(content));
  const mayBeSeveralLogs = entries.length > 1 && entries.some((content) => /[\s,]/.test(content));
  if (spans.length === 0 || mayBeSeveralLogs) return source;
  const strip = (typed: string): string =>
    spans.reduceRight((text, { 0: span, 1: marker = '', index }) => {
      const end = index + span.length;
      return text.slice(0, index) + text.slice(index + marker.length, end - marker.length) + text.slice(end);
    }, typed);
  return withoutInlineMarkdown({ text: strip(source.text), syntax: strip(source.syntax) });
}
