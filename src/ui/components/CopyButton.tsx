/** A button that copies a field's text to the clipboard and confirms it in its label. */
import { type Ref, type RefObject, useState } from 'react';
import { useAnnouncement } from '../core/announcer/useAnnouncement.ts';
import { Button } from './Button.tsx';
import { copyFieldToClipboard } from './copyToClipboard.ts';

interface CopyButtonProps {
  readonly ref?: Ref<HTMLButtonElement>;
  readonly field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>;
  /** The field's text. The confirmation ends when it changes. */
  readonly text: string;
  readonly labels: { readonly copy: string; readonly copied: string };
}

export function CopyButton({ ref, field, text, labels }: CopyButtonProps) {
  const [copied, setCopied] = useState<string>();
  // The field takes the focus, so the new label would not be spoken.
  useAnnouncement(copied === text && labels.copied);
  return (
    <Button
      ref={ref}
      kind="primary"
      onClick={() => void copyFieldToClipboard(field.current).then((isDone) => setCopied(isDone ? text : undefined))}
    >
      {copied === text ? labels.copied : labels.copy}
    </Button>
  );
}
