/** The time that a request has spent in each phase, under the names of the row of phases. */
import { memberName } from '../../../../../base/index.ts';
import type { PhaseTimes } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { Table } from '../parts/parts.tsx';
import styles from './Request.module.css';
import { DurationCell } from './Steps.tsx';

export function PhaseTable({ times }: { readonly times: PhaseTimes }) {
  const { phases: row, requestInspector } = useMessages();
  const texts = requestInspector.request;
  const ends = texts.phaseEnds(memberName(times.member));
  const { incomplete } = texts;
  const marks = { ...row.marks, moving: incomplete, stuck: incomplete, done: '' };
  return (
    <div className={styles.times}>
      <Table columns={texts.phaseColumns}>
        {times.retryDuration > 0 && (
          <tr>
            <th scope="row">{texts.parts.retry}</th>
            <td>{ends.retry}</td>
            <DurationCell duration={times.retryDuration} />
          </tr>
        )}
        {times.phases.map(({ phase, name = phase, duration }) => (
          <tr key={phase} className={duration === undefined ? styles.unreached : undefined}>
            <th scope="row">
              {row.names[name]} {phase === times.current && <small>{marks[times.status]}</small>}
            </th>
            <td>{ends[name]}</td>
            <DurationCell duration={duration} />
          </tr>
        ))}
      </Table>
    </div>
  );
}
