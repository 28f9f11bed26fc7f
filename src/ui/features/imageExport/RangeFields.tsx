/** The two fields of the export dialog that choose the log's first and last index. */

import { useId } from 'react';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import styles from './ImageExportDialog.module.css';

/** The fields as typed. While both are empty, the log chooses its indexes as on the page. */
export interface RangeText {
  readonly from: string;
  readonly to: string;
}

interface RangeFieldsProps {
  readonly text: RangeText;
  readonly newest: number;
  /** Why the text is not a range; undefined if it is one. */
  readonly error: string | undefined;
  readonly onChange: (text: RangeText) => void;
}

export function RangeFields({ text, newest, error, onChange }: RangeFieldsProps) {
  const messages = useMessages().imageExport.range;
  const errorId = useId();
  return (
    <fieldset className={styles.choice}>
      <legend>{messages.legend(newest)}</legend>
      {(['from', 'to'] as const).map((end) => (
        <label key={end} className={controls.choice}>
          {messages[end]}
          <input
            className={styles.index}
            inputMode="numeric"
            value={text[end]}
            placeholder={messages.automatic}
            aria-invalid={error !== undefined}
            aria-describedby={errorId}
            onChange={(event) => onChange({ ...text, [end]: event.target.value })}
          />
        </label>
      ))}
      <p id={errorId} className={styles.error} aria-live="polite">
        {error}
      </p>
    </fieldset>
  );
}
