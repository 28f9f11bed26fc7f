/** A button that copies a field's text to the clipboard and confirms it in its label. */
import { type Ref, type RefObject, useState } from 'react';
import controls from './controls.module.css';
import { copyFrom } from './copyToClipboard.ts';

interface CopyButtonProps {
  readonly ref?: Ref<HTMLButtonElement>;
  readonly field: RefObject<HTMLInputElement | HTMLTextAreaElement | null>;
  readonly words: { readonly copy: string; readonly copied: string };
}

export function CopyButton({ ref, field, words }: CopyButtonProps) {
  const [isCopied, setCopied] = useState(false);
  return (
    <button
      ref={ref}
      type="button"
      className={controls.button}
      data-kind="primary"
      onClick={() => void copyFrom(field.current).then(setCopied)}
    >
      <span aria-live="polite">{isCopied ? words.copied : words.copy}</span>
    </button>
  );
}
