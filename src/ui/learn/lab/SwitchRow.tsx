/** One switch in the lab's list: its checkbox, and the question that leads to its prepared run. */

import type { UnsafeSwitch } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useKeptState } from '../../core/keptState.ts';
import styles from './LabDialog.module.css';
import { VerdictQuestion } from './VerdictQuestion.tsx';

interface SwitchRowProps {
  readonly name: UnsafeSwitch;
  readonly isSelected: boolean;
  readonly onSelect: (name: UnsafeSwitch, isSelected: boolean) => void;
  readonly onShowRun: (name: UnsafeSwitch) => void;
}

export function SwitchRow({ name, isSelected, onSelect, onShowRun }: SwitchRowProps) {
  const texts = useMessages().lab;
  const [isOpen, setIsOpen] = useKeptState(`lab.isOpen ${name}`, false);
  const { title } = texts.switches[name];
  return (
    <li className={styles.row} data-switch={name}>
      <label>
        <input type="checkbox" checked={isSelected} onChange={(event) => onSelect(name, event.currentTarget.checked)} />
        <span>
          <b>{title}</b> <code translate="no">{name}</code>
        </span>
      </label>
      <Button aria-label={texts.predictOf(title)} aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {texts.predict}
      </Button>
      {isOpen && <VerdictQuestion name={name} onShowRun={() => onShowRun(name)} />}
    </li>
  );
}
