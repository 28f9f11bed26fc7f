/** The layout shared by all quorum cards: a title with quorum dots, a diagram, and a bold sentence with its explanation. */
import type { ReactNode } from 'react';
import { GlossaryText } from '../../components/glossary/GlossaryText.tsx';
import { Words } from '../../components/Words.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { QuorumDots } from '../log/icons.tsx';
import styles from './QuorumCard.module.css';

export function QuorumCard({
  title,
  hasUserData,
  count,
  note,
  children,
}: {
  readonly title: string;
  /** The title quotes a key or value, which a browser must not translate. */
  readonly hasUserData?: boolean;
  readonly count?: { readonly have: number; readonly needed: number; readonly term?: number } | undefined;
  readonly note?: string;
  readonly children: ReactNode;
}) {
  const { quorum } = useMessages();
  const dots = count && <QuorumDots term={0} {...count} label={quorum.dots(count.have, count.needed)} />;
  return (
    <div className={styles.card}>
      <div className={styles.head}>
        <h2 className={styles.title} translate={hasUserData ? 'no' : undefined}>
          <Words>{title}</Words>
        </h2>
        {dots}
        {note !== undefined && <small className={styles.note}>{note}</small>}
      </div>
      {children}
    </div>
  );
}

interface CardTextProps {
  readonly bold: string;
  /** Those that are empty or false are left out. */
  readonly sentences?: readonly (string | false | undefined)[];
  readonly children?: ReactNode;
}

/** A bold conclusion followed by its explanation, with glossary terms linked. */
export function CardText({ bold, sentences = [], children }: CardTextProps) {
  const { sentenceSeparator } = useMessages().diagnoses;
  return (
    <p className={styles.text}>
      <b>
        <GlossaryText>{bold}</GlossaryText>
      </b>{' '}
      <GlossaryText>{sentences.filter(Boolean).join(sentenceSeparator)}</GlossaryText>
      {children}
    </p>
  );
}

/** The card gives no advice at a stop without a prompt, because the story decides what happens next. */
export function useAdvice<T>(advice: readonly T[]): readonly T[] {
  return useDrawn().prompt ? advice : [];
}
