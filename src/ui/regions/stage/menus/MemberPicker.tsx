/** A card for choosing the members that an action applies to. Its note and button describe the effect on the current selection. */
import { useEffect, useRef, useState } from 'react';
import { Button } from '../../../components/Button.tsx';
import { Icon } from '../../../components/Icon.tsx';
import { useAnnouncement } from '../../../core/announcer/useAnnouncement.ts';
import styles from './MemberPicker.module.css';

export interface MemberPickerSpec {
  readonly title: string;
  /** All are selected initially. */
  readonly members: readonly { readonly ordinal: number; readonly name: string }[];
  /** The button text, note and action for a selection. `act` is undefined if the selection allows none. */
  readonly actionFor: (selected: readonly number[]) => {
    readonly text: string;
    readonly note: string;
    readonly act: (() => void) | undefined;
  };
}

export function MemberPicker({ choice }: { readonly choice: MemberPickerSpec }) {
  const [deselected, setDeselected] = useState<readonly number[]>([]);
  const confirmButton = useRef<HTMLButtonElement>(null);
  useEffect(() => confirmButton.current?.focus(), []); // the menu item that had the focus is gone
  const selected = choice.members.map(({ ordinal }) => ordinal).filter((ordinal) => !deselected.includes(ordinal));
  const { text, note, act } = choice.actionFor(selected);
  useAnnouncement(note, 'changed');
  return (
    <div className={styles.choice}>
      <p className={styles.title}>{choice.title}</p>
      {/* biome-ignore lint/a11y/useSemanticElements: a fieldset brings a border and a legend of its own */}
      <div role="group" aria-label={choice.title} className={styles.marks}>
        {choice.members.map(({ ordinal, name }) => (
          <Button
            key={ordinal}
            className={styles.mark}
            aria-pressed={!deselected.includes(ordinal)}
            onClick={() =>
              setDeselected(
                deselected.includes(ordinal) ? deselected.filter((other) => other !== ordinal) : [...deselected, ordinal],
              )
            }
          >
            <span className={styles.tick}>{!deselected.includes(ordinal) && <Icon name="check" />}</span>
            {name}
          </Button>
        ))}
      </div>
      <p className={styles.note}>{note}</p>
      <Button ref={confirmButton} kind="primary" data-cluster-action="together" aria-disabled={act === undefined} onClick={act}>
        {text}
      </Button>
    </div>
  );
}
