/** A read-only field with a link, which the focus selects for copying. */
import type { Ref } from 'react';

interface LinkFieldProps {
  readonly ref: Ref<HTMLInputElement>;
  readonly className: string | undefined;
  readonly label: string;
  readonly link: string;
}

export function LinkField({ label, link, ...props }: LinkFieldProps) {
  return <input {...props} aria-label={label} readOnly value={link} onFocus={(event) => event.currentTarget.select()} />;
}
