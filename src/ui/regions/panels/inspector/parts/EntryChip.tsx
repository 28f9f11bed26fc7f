/** An entry within a line of text, labelled like the log's cells. */

import type { ReactNode } from 'react';
import { entryText, type LogPosition } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { useFrame } from '../../../../core/hooks.ts';
import { termHue } from '../../../../core/theme/termHue.ts';
import { cellText } from '../../../log/cellText.ts';
import styles from './Value.module.css';

/** Characters of the command. */
const MAX_COMMAND_LENGTH = 12;

export function EntryChip({ term, index, isCommitted }: LogPosition & { readonly isCommitted?: boolean }): ReactNode {
  const messages = useMessages();
  const text = useFrame((frame) => entryText(frame.texts, term, index));
  return (
    <span className={styles.entry} data-hue={termHue(term)} data-committed={isCommitted || undefined} translate="no">
      <b aria-hidden="true">{term}</b> {text && cellText(messages, text, MAX_COMMAND_LENGTH)}
    </span>
  );
}
