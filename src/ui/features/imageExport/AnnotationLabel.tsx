/** Shows the annotations at the playhead in an exported image, as a label above the timeline that ends at the playhead. */

import { useActivity, useArrangement, useLanguage } from '../../core/hooks.ts';
import { localize, plainText } from '../../regions/annotations/annotationHelpers.ts';
import styles from './ExportLayout.module.css';

/** Maximum characters of the label when the image also shows the full text. */
const MAX_BRIEF_LENGTH = 48;

/** @param trailingMargin the fraction of the timeline's width that lies after the playhead */
export function AnnotationLabel({ brief, trailingMargin }: { readonly brief: boolean; readonly trailingMargin: number }) {
  const language = useLanguage();
  // Only a lesson's texts have markup.
  const textOf = useActivity(({ type }) => type === 'lesson') ? plainText : localize;
  const texts = useArrangement(({ notes }) => notes).map(({ text }) => textOf(language, text));
  if (texts.length === 0) return undefined;
  const text = texts.join('\n');
  return (
    // The cast is needed because the type lacks custom properties.
    <p className={styles.timelineNote} style={{ '--after': trailingMargin } as React.CSSProperties}>
      {brief ? abbreviate(text) : text}
    </p>
  );
}

/** Shortens a text to its first sentence or its first words. */
function abbreviate(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  if (line.length <= MAX_BRIEF_LENGTH) return line;
  const sentence = /^.{8,}?([.!?](?= )|[。！？])/u.exec(line)?.[0] ?? line;
  if (sentence.length <= MAX_BRIEF_LENGTH) return sentence;
  const end = line.lastIndexOf(' ', MAX_BRIEF_LENGTH);
  return `${line.slice(0, Math.max(end, MAX_BRIEF_LENGTH / 2)).replace(/[\s.,;:–-]+$/, '')} …`;
}
