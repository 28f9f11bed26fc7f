/** A text input of the annotation editor: one field in the current language, or one per language. */
import type { Ref } from 'react';
import { LANGUAGES } from '../../../i18n/index.ts';
import { useLanguage } from '../../core/hooks.ts';
import type { DraftText } from '../../core/run/annotationDraft.ts';
import styles from './AnnotationEditor.module.css';

interface BilingualFieldProps {
  readonly label: string;
  readonly value: DraftText;
  readonly showsBothLanguages: boolean;
  readonly onChange: (value: DraftText) => void;
  /** The fields are textareas. */
  readonly isMultiline?: boolean;
  /** Points to the first textarea. */
  readonly textareaRef?: Ref<HTMLTextAreaElement>;
}

export function BilingualField({ label, value, showsBothLanguages, onChange, isMultiline, textareaRef }: BilingualFieldProps) {
  const chosen = useLanguage();
  const shown = LANGUAGES.filter(({ language }) => showsBothLanguages || language === chosen);
  return (
    <span className={styles.field}>
      {shown.map(({ language, name }, i) => {
        const fieldLabel = showsBothLanguages ? `${label} (${name})` : label;
        const shared = {
          'aria-label': fieldLabel,
          placeholder: fieldLabel,
          lang: language,
          value: value[language],
          className: styles.input,
        };
        return !isMultiline ? (
          <input
            key={language}
            type="text"
            {...shared}
            onChange={(event) => onChange({ ...value, [language]: event.currentTarget.value })}
          />
        ) : (
          <textarea
            key={language}
            ref={i === 0 ? textareaRef : undefined}
            rows={2}
            {...shared}
            onChange={(event) => onChange({ ...value, [language]: event.currentTarget.value })}
          />
        );
      })}
    </span>
  );
}
