/** One switch in the lab's list: its checkbox, its question, and the button for its prepared run. */
import { useState } from 'react';
import { labMessages } from '../../../i18n/index.ts';
import type { UnsafeSwitch } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { Icon } from '../../components/Icon.tsx';
import { useMessages } from '../../core/appContext.tsx';
import styles from './LabDialog.module.css';
import { VerdictQuestion } from './VerdictQuestion.tsx';

interface SwitchRowProps {
  readonly name: UnsafeSwitch;
  readonly isSelected: boolean;
  readonly onSelect: (name: UnsafeSwitch, isSelected: boolean) => void;
  readonly onShowViolation: (name: UnsafeSwitch) => void;
}

export function SwitchRow({ name, isSelected, onSelect, onShowViolation }: SwitchRowProps) {
  const texts = labMessages(useMessages());
  const [isOpen, setIsOpen] = useState(false);
  const { title } = texts.switches[name];
  return (
    <li className={styles.row} data-switch={name}>
      <label>
        <input type="checkbox" checked={isSelected} onChange={(event) => onSelect(name, event.currentTarget.checked)} />
        <span>
          <b>{title}</b> <code>{name}</code>
        </span>
      </label>
      <Button aria-label={texts.predictOf(title)} aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {texts.predict}
      </Button>
      <Button kind="quiet" aria-label={texts.showViolationOf(title)} onClick={() => onShowViolation(name)}>
        <Icon name="play" />
        <span className={styles.wideOnly}>{texts.showViolation}</span>
      </Button>
      {isOpen && <VerdictQuestion name={name} onShowRun={() => onShowViolation(name)} />}
    </li>
  );
}
