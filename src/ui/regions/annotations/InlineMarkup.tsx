/** Renders the inline markup of lesson text: glossary terms, `code`, *emphasis* and `a proposed command`{prompt}. */

import { Fragment, type ReactNode } from 'react';
import { splitMarkup, unescapeAsterisks } from '../../../base/index.ts';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { closingPunctuation, ProposedCommand, Punctuated } from '../../components/proposal/ProposedCommand.tsx';
import { Words } from '../../components/Words.tsx';

interface InlineMarkupProps {
  readonly children: string;
  /** Renders the text between two positions, and may split it to wrap some parts. */
  readonly decorate?: (from: number, to: number, render: (part: string) => ReactNode) => ReactNode;
}

export function InlineMarkup({ children: text, decorate = (from, to, render) => render(text.slice(from, to)) }: InlineMarkupProps) {
  let end = 0;
  return splitMarkup(text).map((piece, i, pieces) => {
    const key = `${i} ${piece}`;
    const start = end;
    end += piece.length;
    const taken = pieces[i - 1]?.endsWith('}') ? closingPunctuation(piece) : '';
    if (i % 2 === 0) return <Fragment key={key}>{decorate(start + taken.length, end, prose)}</Fragment>;
    if (piece.endsWith('}'))
      return (
        <Punctuated key={key} punctuation={closingPunctuation(pieces[i + 1])}>
          <ProposedCommand line={contentOf(piece)} />
        </Punctuated>
      );
    if (piece.startsWith('`')) return <Fragment key={key}>{decorate(start, end, code)}</Fragment>;
    return <em key={key}>{decorate(start + 1, end - 1, emphasized)}</em>;
  });
}

const prose = (part: string): ReactNode => part && <GlossaryText>{unescapeAsterisks(part)}</GlossaryText>;
export const plain = (part: string): ReactNode => <Words>{part}</Words>;
const emphasized = (part: string): ReactNode => plain(unescapeAsterisks(part));
const code = (span: string): ReactNode => span && <code translate="no">{contentOf(span)}</code>;

/** The text without markup, for screen readers and buttons. */
export function stripMarkup(text: string): string {
  return splitMarkup(text).reduce(
    (stripped, piece, i) => stripped + (i % 2 === 0 ? unescapeAsterisks(piece) : contentOf(piece)),
    '',
  );
}

function contentOf(span: string): string {
  const content = span.slice(1, span.lastIndexOf(span.charAt(0)));
  return span.startsWith('`') ? content : unescapeAsterisks(content);
}
