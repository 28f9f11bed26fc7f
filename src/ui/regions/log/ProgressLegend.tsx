/** The legend of the log's progress markers, and the choice between several leaders. */
import { deepEqual } from '../../../base/index.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame } from '../../core/hooks.ts';
import { ProgressIcon } from './icons.tsx';
import styles from './Progress.module.css';

/** @param leader the ordinal of the leader whose markers are shown; 0 = none */
export function ProgressLegend({ leader }: { readonly leader: number }) {
  const text = useMessages().progress;
  const { selection } = useApp();
  const isMaximized = useArrangement(({ maximized }) => maximized === 'view');
  const leaders = useFrame(
    (frame) => frame.members.flatMap(({ ordinal, name, term, role }) => (role === 'leader' ? { ordinal, name, term } : [])),
    deepEqual,
  );
  const select = (member: number) => selection.getState().select({ type: 'member', member });
  const shown = leaders.find(({ ordinal }) => ordinal === leader);
  return (
    <p className={styles.legend} data-region="progress" data-leader={leader} data-is-maximized={isMaximized || undefined}>
      <b className={styles.pair}>
        <ProgressIcon marker="next" /> nextIndex
      </b>
      <b className={styles.pair}>
        <ProgressIcon marker="match" /> matchIndex
      </b>
      <span>{shown === undefined ? text.noLeader : text.owner(shown.name, shown.term)}</span>
      {leaders
        .filter((other) => other !== shown)
        .map(({ ordinal, name, term }) => (
          <button key={ordinal} type="button" className={styles.other} data-action="otherLeader" onClick={() => select(ordinal)}>
            {text.showOther(name, term)}
          </button>
        ))}
    </p>
  );
}
