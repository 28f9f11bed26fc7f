/** Renders the inline markup of lesson text: glossary terms, `code`, *emphasis* and `a proposed command`{prompt}. */

import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { ProposedCommand } from '../../components/proposal/ProposedCommand.tsx';

/** Splitting on this puts the marked-up spans at odd indexes. */
const MARKUP = /(`[^`]+`(?:\{prompt\})?|\*[^*]+\*)/;

export function InlineMarkup({ children: text }: { readonly children: string }) {
  return text.split(MARKUP).map((piece, i) => {
    const key = `${i} ${piece}`;
    if (piece === '') return undefined;
    if (i % 2 === 0) return <GlossaryText key={key}>{piece}</GlossaryText>;
    const inner = contentOf(piece);
    if (piece.endsWith('}')) return <ProposedCommand key={key} line={inner} />;
    return piece.startsWith('`') ? (
      <code translate="no" key={key}>
        {inner}
      </code>
    ) : (
      <em key={key}>{inner}</em>
    );
  });
}

/** The text without markup, for screen readers and buttons. */
export function stripMarkup(text: string): string {
  return text.split(MARKUP).reduce((plain, piece, i) => plain + (i % 2 === 0 ? piece : contentOf(piece)), '');
}

function contentOf(span: string): string {
  return span.slice(1, span.lastIndexOf(span.charAt(0)));
}
