/** The txn form's controls. Each list is a transparent native select over a short label, so that a row fits a phone. */
import type { ReactNode } from 'react';
import { fitsField } from '../../../../console/index.ts';
import { Icon } from '../../../components/Icon.tsx';
import { useMessages } from '../../../core/appContext.tsx';
import { useFrame } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import styles from './TxnForm.module.css';

interface ChoiceProps<T extends string> {
  readonly label: string;
  readonly value: T;
  readonly options: readonly T[];
  readonly textOf?: (option: T) => string;
  readonly onChange: (value: T) => void;
  readonly children?: ReactNode;
}

export function Choice<T extends string>({ label, value, options, textOf = String, onChange, children }: ChoiceProps<T>) {
  return (
    <span className={styles.choice} translate="no">
      <span aria-hidden="true">{children}</span>
      <Icon name="down" />
      <select
        aria-label={label}
        value={value}
        onChange={({ target }) => onChange(options.find((each) => each === target.value) ?? value)}
      >
        {!options.includes(value) && (
          <option value={value} disabled>
            {label}
          </option>
        )}
        {options.map((option) => (
          <option key={option} value={option}>
            {textOf(option)}
          </option>
        ))}
      </select>
    </span>
  );
}

interface FieldProps {
  readonly name: 'key' | 'value' | 'operand' | 'lease' | 'revision';
  readonly label: string;
  readonly value: string;
  readonly isNumber?: boolean;
  /** DOM id of the message that says why the text is invalid. */
  readonly problemId: string | undefined;
  /** The member whose keys and leases can be picked. Undefined: they are hidden. */
  readonly member: number | undefined;
  readonly onChange: (value: string) => void;
}

export function Field({ name, label, value, isNumber = false, problemId, member, onChange }: FieldProps) {
  return (
    <span className={styles.field} data-field={isNumber ? 'number' : name}>
      <input
        name={name}
        value={value}
        aria-label={label}
        aria-invalid={problemId !== undefined}
        aria-describedby={problemId}
        placeholder={label}
        inputMode={isNumber ? 'numeric' : 'text'}
        autoComplete="off"
        autoCapitalize="off"
        autoCorrect="off"
        spellCheck={false}
        onFocus={({ target }) => target.select()}
        onChange={({ target }) => onChange(target.value)}
      />
      {member !== undefined && (name === 'key' || name === 'lease') && (
        <NamePicker kind={`${name}s`} member={member} value={value} onChange={onChange} />
      )}
    </span>
  );
}

interface NamePickerProps extends Pick<FieldProps, 'value' | 'onChange'> {
  readonly kind: 'keys' | 'leases';
  readonly member: number;
}

function NamePicker({ kind, member, value, onChange }: NamePickerProps) {
  const { pick } = useMessages().txnForm;
  const applied = useFrame(({ members }) => members[member - 1]?.appliedIndex);
  const names = useHistoryQuery(`${member} ${applied} ${value}`, async (run, time) => {
    const query = async (prefix: string) => (await run.query('names', time, member, prefix))[kind];
    // The beginning of a name narrows the list. A complete or unknown one does not, so that it can be replaced.
    const matches = await query(value);
    return (matches.length > 0 && !matches.includes(value) ? matches : await query('')).filter(fitsField);
  });
  return names?.length ? <Choice label={pick[kind]} value={value} options={names} onChange={onChange} /> : undefined;
}
