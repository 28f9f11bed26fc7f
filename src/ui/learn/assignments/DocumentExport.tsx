/** Offers an assignment or a submission as a file and, if this copy makes links, as a link. */

import { useMemo, useRef, useState } from 'react';
import {
  type Assignment,
  type DocumentError,
  encodeDocumentLink,
  type Submission,
  writeDocumentFile,
} from '../../../assignments/index.ts';
import { utf8Decode } from '../../../base/index.ts';
import { formatDocumentError } from '../../../i18n/index.ts';
import { runWithChallenge } from '../../../lessons/index.ts';
import { replaceHiddenPasswords } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { CopyButton } from '../../components/CopyButton.tsx';
import controls from '../../components/controls.module.css';
import { LinkField } from '../../components/LinkField.tsx';
import { PasswordNote } from '../../components/PasswordNote.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { download } from '../../core/files/downloadFile.ts';
import { isInFrame } from '../../core/hosting/sandboxedFrame.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { safeFileName } from '../../persistence/importExport/runFile.ts';
import { usePageUrl } from '../lessons/CopyLinkButton.tsx';
import styles from './Assignments.module.css';

/** Chat programs refuse or cut longer messages. */
const LONG_LINK = 2_000;

interface DocumentExportProps {
  readonly content: Assignment | Submission;
  /** Names the file. */
  readonly title?: string;
}

export function DocumentExport({ content, title = content.title }: DocumentExportProps) {
  const messages = useMessages();
  const texts = messages.assignments;
  const share = messages.share;
  const pageUrl = usePageUrl();
  const { place, linkUrl, hasLocalLinks } = thisCopy();
  const field = useRef<HTMLInputElement>(null);
  const fragment = useMemo(() => encodeDocumentLink(content), [content]);
  const [error, setError] = useState<DocumentError>();
  const [hasSaved, setHasSaved] = useState(false);
  const link = fragment.ok && pageUrl !== undefined ? pageUrl + fragment.value : undefined;
  const isSubmission = 'name' in content;

  function save(): void {
    const file = writeDocumentFile(content);
    const name = safeFileName(isSubmission ? `${content.name} ${title}` : title) || 'etcdscope';
    if (file.ok) download(`${name}.${isSubmission ? 'submission' : content.isLesson ? 'lesson' : 'assignment'}.json`, file.value);
    setHasSaved(true);
    setError(file.ok ? undefined : file.error);
  }

  return (
    <>
      <div className={styles.export}>
        {link !== undefined && (
          <>
            <LinkField ref={field} className={controls.field} label={share.link} link={link} />
            <CopyButton field={field} text={link} labels={share} />
          </>
        )}
        <Button onClick={save}>{texts.saveFile}</Button>
      </div>
      {!isSubmission && <PasswordsOfChallenges assignment={content} />}
      {hasSaved && isInFrame() && <FileText content={content} />}
      {place === 'private' && pageUrl === undefined && <p className={styles.note}>{share.privateUrl}</p>}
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

/** Attempts depend on the passwords of a challenge's start, so those that an earlier release has left in it cannot be replaced. */
function PasswordsOfChallenges({ assignment: { items } }: { readonly assignment: Assignment }) {
  const exports = useMemo(
    () => items.flatMap((item) => (item.type === 'challenge' ? replaceHiddenPasswords(runWithChallenge(item.challenge)) : [])),
    [items],
  );
  return <PasswordNote exports={exports} className={styles.warning} />;
}

/** The file as text to copy, for a frame that blocks downloads. */
function FileText({ content }: { readonly content: Assignment | Submission }) {
  const { inFrame, copied } = useMessages().share;
  const field = useRef<HTMLTextAreaElement>(null);
  const file = writeDocumentFile(content);
  if (!file.ok) return undefined;
  const text = utf8Decode(file.value);
  return (
    <>
      <p className={styles.warning} role="alert">
        {inFrame.copyInstead}
      </p>
      <div className={styles.export}>
        <textarea ref={field} className={controls.field} aria-label={inFrame.text} readOnly value={text} />
        <CopyButton field={field} text={text} labels={{ copy: inFrame.copy, copied }} />
      </div>
    </>
  );
}
