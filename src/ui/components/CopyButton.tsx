/** A button that copies a field's text to the clipboard and confirms it in its label. */
import { type Ref, type RefObject, useState } from 'react';
import controls from './controls.module.css';
import { copyFieldToClipboard } from './copyToClipboard.ts';

interface CopyButtonProps {
  readonly ref?: Ref<HTMLButtonElement>;
  readonly field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>;
  readonly labels: { readonly copy: string; readonly copied: string };
}

export function CopyButton({ ref, field, labels }: CopyButtonProps) {
  const [isCopied, setCopied] = useState(false);
  return (
    <button
      ref={ref}
      type="button"
      className={controls.button}
      data-kind="primary"
      onClick={() => void copyFieldToClipboard(field.current).then(setCopied)}
    >
      <span aria-live="polite">{isCopied ? labels.copied : labels.copy}</span>
    </button>
  );
}
