/** One switch in the lab's list: its checkbox, the rule that it removes, and the button for its prepared run. */
import { labMessages } from '../../../i18n/index.ts';
import type { UnsafeSwitch } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useMessages } from '../../core/appContext.tsx';
import styles from './LabDialog.module.css';

interface SwitchRowProps {
  readonly name: UnsafeSwitch;
  readonly isSelected: boolean;
  readonly onSelect: (name: UnsafeSwitch, isSelected: boolean) => void;
  readonly onShowViolation: (name: UnsafeSwitch) => void;
}

export function SwitchRow({ name, isSelected, onSelect, onShowViolation }: SwitchRowProps) {
  const texts = labMessages(useMessages());
  const { title, rule, purpose } = texts.switches[name];
  return (
    <li className={styles.row} data-switch={name}>
      <label>
        <input
          type="checkbox"
          checked={isSelected}
          aria-describedby={`lab-rule-${name}`}
          onChange={(event) => onSelect(name, event.currentTarget.checked)}
        />
        <span>
          <b>{title}</b> <code>{name}</code>
        </span>
      </label>
      <dl id={`lab-rule-${name}`}>
        <dt>{texts.rule}</dt>
        <dd>{rule}</dd>
        <dt>{texts.purpose}</dt>
        <dd>{purpose}</dd>
      </dl>
      <Button aria-label={texts.showViolationOf(title)} onClick={() => onShowViolation(name)}>
        <Icon name="play" />
        {texts.showViolation}
      </Button>
    </li>
  );
}
