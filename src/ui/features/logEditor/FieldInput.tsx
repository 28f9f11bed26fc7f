/** An input for one value of the figure. While it has the focus it shows what was typed, which the figure may not have accepted. */
import { type ComponentProps, useState } from 'react';

interface FieldInputProps extends Omit<ComponentProps<'input'>, 'value' | 'onInput'> {
  readonly value: string;
  /** @returns whether the text is valid */
  readonly onText: (text: string) => boolean;
  /** Called with the text that was typed, when the focus leaves. */
  readonly onLeave: (text: string) => void;
  /** Sizes the input to its text. */
  readonly fitsText?: boolean;
}

export function FieldInput({ value, onText, onLeave, fitsText = false, onFocus, ...input }: FieldInputProps) {
  const [typed, setTyped] = useState<{ readonly text: string; readonly isValid: boolean }>();
  const shown = typed?.text ?? value;
  return (
    <input
      {...input}
      value={shown}
      style={fitsText ? { width: `${shown.length + 1}ch` } : undefined}
      aria-invalid={typed?.isValid === false}
      autoComplete="off"
      autoCapitalize="off"
      spellCheck={false}
      onFocus={(event) => {
        event.target.select();
        onFocus?.(event);
      }}
      onChange={({ target }) => setTyped({ text: target.value, isValid: onText(target.value) })}
      onBlur={() => {
        setTyped(undefined);
        if (typed !== undefined) onLeave(typed.text);
      }}
    />
  );
}
