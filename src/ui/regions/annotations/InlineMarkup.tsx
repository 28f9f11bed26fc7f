/** Renders the inline markup of lesson text: glossary terms, `code`, *emphasis* and `a proposed command`{prompt}. */

import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { closingPunctuation, ProposedCommand, Punctuated } from '../../components/proposal/ProposedCommand.tsx';

/** Splitting on this puts the marked-up spans at odd indexes. */
const MARKUP = /(`[^`]+`(?:\{prompt\})?|\*[^*]+\*)/;

export function InlineMarkup({ children: text }: { readonly children: string }) {
  return text.split(MARKUP).map((piece, i, pieces) => {
    const key = `${i} ${piece}`;
    if (piece === '') return undefined;
    const taken = pieces[i - 1]?.endsWith('}') ? closingPunctuation(piece) : '';
    if (i % 2 === 0) return <GlossaryText key={key}>{piece.slice(taken.length)}</GlossaryText>;
    const inner = contentOf(piece);
    if (piece.endsWith('}'))
      return (
        <Punctuated key={key} punctuation={closingPunctuation(pieces[i + 1])}>
          <ProposedCommand line={inner} />
        </Punctuated>
      );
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
