/** Steps through a history or a future, one term at a time, like the panels of the Raft paper's Figure 8. */

import { useEffect, useRef } from 'react';
import type { Cell, TermStep, Terms } from '../../../figures/index.ts';
import { describeStep } from '../../../i18n/index.ts';
import { IconButton } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { useKeptState } from '../../core/keptState.ts';
import { type CellMark, Entry, LogTable, MarkLegend } from './LogTable.tsx';
import styles from './Verdicts.module.css';

interface StepperProps {
  readonly title: string;
  readonly names: readonly string[];
  /** The state before the first step. */
  readonly start: { readonly logs: readonly Terms[]; readonly caption: string };
  readonly steps: readonly TermStep[];
  /** The entry that the steps lose. */
  readonly watched?: { readonly index: number; readonly term: number };
}

export function Stepper(props: StepperProps) {
  const [isOpen, setOpen] = useKeptState(`stepper.isOpen ${props.title}`, false);
  return (
    <details open={isOpen} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{props.title}</summary>
      {isOpen && <Panel {...props} />}
    </details>
  );
}

function Panel({ title, names, start, steps, watched }: StepperProps) {
  const messages = useMessages();
  const texts = messages.logEditor;
  const [position, setPosition] = useKeptState(`stepper.position ${title}`, 0);
  const panel = useRef<HTMLDivElement>(null);
  useEffect(() => {
    panel.current?.scrollIntoView({ block: 'start' });
  }, []);
  const step = steps[position - 1];
  const logs = step?.logs ?? start.logs;
  const before = steps[position - 2]?.logs ?? start.logs;

  function renderCell({ member, index }: Cell) {
    const term = logs[member - 1]?.[index - 1];
    if (term === undefined) return undefined;
    const isWatched = watched?.index === index && watched.term === term;
    const mark: CellMark | undefined = isWatched ? 'watched' : before[member - 1]?.[index - 1] === term ? undefined : 'changed';
    return (
      <Entry term={term} mark={mark}>
        {term}
        {mark && <span className="visually-hidden">, {texts.marks[mark]}</span>}
      </Entry>
    );
  }

  const button = (icon: 'previous' | 'next', to: number) => {
    const isAtEnd = to < 0 || to > steps.length;
    return <IconButton icon={icon} label={texts[icon]} aria-disabled={isAtEnd} onClick={() => isAtEnd || setPosition(to)} />;
  };

  return (
    <div ref={panel} className={styles.panel}>
      <div className={styles.controls}>
        {button('previous', position - 1)}
        {button('next', position + 1)}
        <span>{texts.step(position, steps.length)}</span>
      </div>
      <LogTable
        aria-label={title}
        names={names}
        columns={Math.max(1, ...[start, ...steps].flatMap((each) => each.logs.map((log) => log.length)))}
        renderCell={renderCell}
        renderMember={(member) => (
          <span className={styles.role} data-is-leader={step?.leader === member || undefined}>
            {step?.leader === member ? texts.leader : step?.voters.includes(member) && texts.voter}
          </span>
        )}
      />
      <p aria-live="polite">
        {step === undefined ? start.caption : describeStep(messages, step, (member) => names[member - 1] ?? '')}
      </p>
      <MarkLegend marks={watched === undefined ? ['changed'] : ['changed', 'watched']} />
    </div>
  );
}
