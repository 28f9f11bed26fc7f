/** A labelled row of buttons, of which one is chosen. */
import { useId } from 'react';
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import styles from './Exhibit.module.css';

interface ChoiceProps<T> {
  readonly label: string;
  readonly options: readonly T[];
  readonly value: T;
  readonly onChange: (value: T) => void;
}

export function Choice<T extends string | number>({ label, options, value, onChange }: ChoiceProps<T>) {
  const labelId = useId();
  return (
    <div className={styles.labelled}>
      <span id={labelId}>{label}</span>
      <fieldset className={controls.group} aria-labelledby={labelId}>
        {options.map((option) => (
          <Button
            key={option}
            kind={option === value ? 'primary' : undefined}
            aria-pressed={option === value}
            onClick={() => onChange(option)}
          >
            {option}
          </Button>
        ))}
      </fieldset>
    </div>
  );
}
