/** One row of the cluster settings: a checkbox or a number, with etcd's flag, an explanation and the reason for a refusal. */
import type { Setting, SettingError } from '../../../workers/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import styles from './ClusterSettingsDialog.module.css';

interface SettingFieldProps {
  readonly setting: Setting;
  readonly value: string;
  readonly error: SettingError | undefined;
  readonly onChange: (value: string) => void;
}

export function SettingField({ setting: { flag, domain, isEtcdFlag }, value, error, onChange }: SettingFieldProps) {
  const texts = useMessages().clusterSettings;
  const { label, note } = texts.fields[flag];
  const id = `setting-${flag}`;
  const shared = { id, name: flag, 'aria-describedby': `${id}-note` };
  return (
    <div className={styles.field}>
      <div>
        <label htmlFor={id}>{label}</label> {isEtcdFlag && <code translate="no">--{flag}</code>}
      </div>
      {domain.kind === 'integer' || domain.kind === 'decimal' ? (
        <span className={styles.number}>
          <input
            {...shared}
            // A phone's numeric keyboard has no minus sign.
            inputMode={domain.min < 0 ? 'text' : domain.kind === 'decimal' ? 'decimal' : 'numeric'}
            autoComplete="off"
            aria-invalid={error !== undefined}
            value={value}
            onChange={(event) => onChange(event.target.value)}
          />
          <span>{domain.unit && texts.units[domain.unit]}</span>
        </span>
      ) : (
        <input
          {...shared}
          type="checkbox"
          checked={value === 'true'}
          onChange={(event) => onChange(String(event.target.checked))}
        />
      )}
      <p id={`${id}-note`} aria-live="polite" data-refused={error !== undefined || undefined}>
        {error === undefined ? note : texts.refusal(error)}
      </p>
    </div>
  );
}
