/** Renders the inline markup of lesson text: glossary terms, `code`, *emphasis* and `a proposed command`{prompt}. */

import { Fragment, type ReactNode } from 'react';
import { splitCode, splitMarkup, unescapeAsterisks } from '../../../base/index.ts';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { closingPunctuation, ProposedCommand, Punctuated } from '../../components/proposal/ProposedCommand.tsx';
import { Words } from '../../components/Words.tsx';

/** Renders the text between two positions, and may split it to wrap some parts. */
type Decorate = (from: number, to: number, render: (part: string) => ReactNode) => ReactNode;

interface InlineMarkupProps {
  readonly children: string;
  readonly decorate?: Decorate;
}

export function InlineMarkup({ children: text, decorate = (from, to, render) => render(text.slice(from, to)) }: InlineMarkupProps) {
  return renderPieces(splitMarkup(text), 0, prose, decorate);
}

/** @param offset the position of the first piece in the whole text */
function renderPieces(
  pieces: readonly string[],
  offset: number,
  renderProse: (part: string) => ReactNode,
  decorate: Decorate,
): ReactNode {
  let end = offset;
  return pieces.map((piece, i) => {
    const key = `${i} ${piece}`;
    const start = end;
    end += piece.length;
    const taken = pieces[i - 1]?.endsWith('}') ? closingPunctuation(piece) : '';
    if (i % 2 === 0) return <Fragment key={key}>{decorate(start + taken.length, end, renderProse)}</Fragment>;
    if (piece.endsWith('}'))
      return (
        <Punctuated key={key} punctuation={closingPunctuation(pieces[i + 1])}>
          <ProposedCommand line={contentOf(piece)} />
        </Punctuated>
      );
    if (piece.startsWith('`')) return <Fragment key={key}>{decorate(start, end, code)}</Fragment>;
    return <em key={key}>{renderPieces(splitCode(piece.slice(1, -1)), start + 1, emphasized, decorate)}</em>;
  });
}

const prose = (part: string): ReactNode => part && <GlossaryText>{unescapeAsterisks(part)}</GlossaryText>;
export const plain = (part: string): ReactNode => <Words>{part}</Words>;
const emphasized = (part: string): ReactNode => plain(unescapeAsterisks(part));
const code = (span: string): ReactNode => span && <code translate="no">{contentOf(span)}</code>;

/** The text without markup, for screen readers and buttons. */
export function stripMarkup(text: string): string {
  return stripPieces(splitMarkup(text));
}

function stripPieces(pieces: readonly string[]): string {
  return pieces.map((piece, i) => (i % 2 === 0 ? unescapeAsterisks(piece) : contentOf(piece))).join('');
}

function contentOf(span: string): string {
  const content = span.slice(1, span.lastIndexOf(span.charAt(0)));
  return span.startsWith('`') ? content : stripPieces(splitCode(content));
}
