/** Renders the inline markup of lesson text: glossary terms, `code` and *emphasis*. */
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';

/** Splitting on this puts the marked-up spans at odd indexes. */
const MARKUP = /(`[^`]+`|\*[^*]+\*)/;

export function InlineMarkup({ children: text }: { readonly children: string }) {
  return text.split(MARKUP).map((piece, i) => {
    const key = `${i} ${piece}`;
    if (piece === '') return undefined;
    if (i % 2 === 0) return <GlossaryText key={key}>{piece}</GlossaryText>;
    const inner = piece.slice(1, -1);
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
  return text.split(MARKUP).reduce((plain, piece, i) => plain + (i % 2 === 0 ? piece : piece.slice(1, -1)), '');
}
