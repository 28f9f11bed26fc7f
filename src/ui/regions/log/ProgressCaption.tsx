/** The legend of the log's progress markers, the choice between several leaders, and the latest step of a log repair. */
import { deepEqual } from '../../../base/index.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useFrame, useRunState } from '../../core/hooks.ts';
import { describeRepair, simultaneousRepairs } from './describeRepair.ts';
import { ProgressIcon } from './icons.tsx';
import styles from './Progress.module.css';

interface ProgressCaptionProps {
  /** Ordinals of the leader whose markers are shown, and of the selected member; 0 = none. */
  readonly leader: number;
  readonly selected: number;
}

export function ProgressCaption({ leader, selected }: ProgressCaptionProps) {
  const text = useMessages().progress;
  const { selection } = useApp();
  const isPlaying = useRunState((state) => state.playing);
  const isMaximized = useArrangement(({ maximized }) => maximized === 'view');
  const leaders = useFrame(
    (frame) => frame.members.flatMap(({ ordinal, name, term, role }) => (role === 'leader' ? { ordinal, name, term } : [])),
    deepEqual,
  );
  const repair = useFrame((frame) => describeRepair(text, frame, leader, selected));
  const simultaneous = useFrame((frame) => simultaneousRepairs(frame, leader, selected), deepEqual);
  useAnnouncement(!isPlaying && repair, 'changed');
  const select = (member: number) => selection.getState().select({ type: 'member', member });
  const shown = leaders.find(({ ordinal }) => ordinal === leader);
  return (
    <div className={styles.caption} data-region="progress" data-leader={leader} data-is-maximized={isMaximized || undefined}>
      <p className={styles.legend}>
        <b className={styles.pair}>
          <ProgressIcon marker="next" /> nextIndex
        </b>
        <b className={styles.pair}>
          <ProgressIcon marker="match" /> matchIndex
        </b>
        {shown !== undefined && <span>{text.owner(shown.name, shown.term)}</span>}
        {leaders
          .filter((other) => other !== shown)
          .map(({ ordinal, name, term }) => (
            <button key={ordinal} type="button" className={styles.other} data-action="otherLeader" onClick={() => select(ordinal)}>
              {text.showOther(name, term)}
            </button>
          ))}
      </p>
      <p className={styles.step}>
        {repair ?? (shown === undefined ? text.noLeader : text.definitions)}
        {simultaneous.length > 0 && (
          <span className={styles.simultaneous} data-action="simultaneous">
            {text.simultaneous}
            {simultaneous.map(({ ordinal, name }) => (
              <button key={ordinal} type="button" className={styles.other} onClick={() => select(ordinal)}>
                {name}
              </button>
            ))}
          </span>
        )}
      </p>
    </div>
  );
}
