/** Offers an assignment or a submission as a file and, if this copy makes links, as a link. */
import { useMemo, useRef, useState } from 'react';
import {
  type Assignment,
  type DocumentError,
  encodeDocumentLink,
  type Submission,
  writeDocumentFile,
} from '../../../assignments/index.ts';
import { assignmentMessages, formatDocumentError, shareMessages } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import { CopyButton } from '../../components/CopyButton.tsx';
import controls from '../../components/controls.module.css';
import { useMessages } from '../../core/appContext.tsx';
import { download } from '../../core/stores/downloadFile.ts';
import { thisCopy } from '../../core/thisCopy.ts';
import { safeFileName } from '../../persistence/importExport/runFile.ts';
import { usePageUrl } from '../lessons/CopyLinkButton.tsx';
import styles from './Assignments.module.css';

/** Chat programs refuse or cut longer messages. */
const LONG_LINK = 2_000;

export function DocumentExport({ content }: { readonly content: Assignment | Submission }) {
  const messages = useMessages();
  const texts = assignmentMessages(messages);
  const share = shareMessages(messages);
  const pageUrl = usePageUrl();
  const { linkUrl, hasLocalLinks } = thisCopy();
  const field = useRef<HTMLInputElement>(null);
  const fragment = useMemo(() => encodeDocumentLink(content), [content]);
  const [error, setError] = useState<DocumentError>();
  const link = fragment.ok && pageUrl !== undefined ? pageUrl + fragment.value : undefined;
  const isSubmission = 'name' in content;

  function save(): void {
    const file = writeDocumentFile(content);
    const name = safeFileName(isSubmission ? `${content.name} ${content.title}` : content.title) || 'etcdscope';
    if (file.ok) download(`${name}.${isSubmission ? 'submission' : 'assignment'}.json`, file.value);
    setError(file.ok ? undefined : file.error);
  }

  return (
    <>
      <div className={styles.export}>
        {link !== undefined && (
          <>
            <input
              ref={field}
              className={controls.field}
              aria-label={share.link}
              readOnly
              value={link}
              onFocus={(event) => event.currentTarget.select()}
            />
            <CopyButton field={field} text={link} labels={share} />
          </>
        )}
        <Button onClick={save}>{texts.saveFile}</Button>
      </div>
      {!fragment.ok && pageUrl !== undefined && <p className={styles.warning}>{texts.onlyFile}</p>}
      {link !== undefined && link.length > LONG_LINK && <p className={styles.note}>{texts.longLink(link.length)}</p>}
      {link !== undefined && !isSubmission && hasLocalLinks && pageUrl === linkUrl && <p className={styles.note}>{share.local}</p>}
      {error !== undefined && (
        <p className={styles.warning} role="alert">
          {formatDocumentError(messages, error)}
        </p>
      )}
    </>
  );
}
