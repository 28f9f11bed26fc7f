/** Offers etcdscope's single file for download, with or without an assignment. Renders nothing where there is no such file. */
import { useState } from 'react';
import type { Assignment } from '../../assignments/index.ts';
import { utf8Decode } from '../../base/index.ts';
import { useMessages } from '../core/appContext.tsx';
import { downloadBlob } from '../core/files/downloadFile.ts';
import { singleFileSource } from '../core/hosting/thisCopy.ts';
import { Button } from './Button.tsx';
import styles from './SingleFileOffer.module.css';

interface SingleFileOfferProps {
  /** The file's name, without its extension. */
  readonly name: string;
  readonly assignment?: Assignment;
}

export function SingleFileOffer({ name, assignment }: SingleFileOfferProps) {
  const texts = useMessages().share.singleFile;
  const [status, setStatus] = useState<'idle' | 'loading' | 'failed'>('idle');
  const source = singleFileSource();
  if (source === undefined) return undefined;
  const { save, note } = assignment === undefined ? texts.plain : assignment.isLesson ? texts.lesson : texts.homework;

  const download = async (): Promise<void> => {
    if (status === 'loading') return;
    setStatus('loading');
    const html = await buildFile(source, assignment).catch(() => undefined);
    if (html !== undefined) downloadBlob(`${name}.html`, new Blob([html], { type: 'text/html' }));
    setStatus(html === undefined ? 'failed' : 'idle');
  };

  return (
    <p className={styles.offer}>
      <Button aria-disabled={status === 'loading'} onClick={() => void download()}>
        {save}
      </Button>
      <span aria-live="polite">{status === 'idle' ? note : <b>{texts[status]}</b>}</span>
    </p>
  );
}

async function buildFile(
  source: { readonly html: string } | string,
  assignment: Assignment | undefined,
): Promise<string | undefined> {
  const { withAssignmentJson, writeDocumentFile } = await import('../../assignments/index.ts');
  const html = typeof source === 'string' ? await (await fetch(source, { cache: 'no-cache' })).text() : source.html;
  if (assignment === undefined) return withAssignmentJson(html, '');
  const file = writeDocumentFile(assignment);
  return file.ok ? withAssignmentJson(html, utf8Decode(file.value)) : undefined;
}
