/** The time that a request has spent in each phase, under the names of the row of phases. */
import { memberName } from '../../../../../base/index.ts';
import type { PhaseTimes, RequestReport } from '../../../../../view/index.ts';
import { useMessages } from '../../../../core/appContext.tsx';
import { Table } from '../parts/parts.tsx';
import styles from './Request.module.css';
import { DurationCell } from './Steps.tsx';

export function PhaseTable({ times, state }: { readonly times: PhaseTimes; readonly state: RequestReport['state'] }) {
  const { phases: row, requestInspector } = useMessages();
  const texts = requestInspector.request;
  const ends = texts.phaseEnds(memberName(times.member));
  const current = times.phases.findLast(({ duration }) => duration !== undefined)?.phase;
  const { failed, abandoned } = row.marks;
  const error = times.isOutcomeUnknown ? abandoned : failed;
  const marks = { ok: '', streaming: '', waiting: texts.incomplete, error, timeout: abandoned, canceled: abandoned };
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
        {times.phases.map(({ phase, duration }) => (
          <tr key={phase} className={duration === undefined ? styles.unreached : undefined}>
            <th scope="row">
              {row.names[phase]} {phase === current && <small>{marks[state]}</small>}
            </th>
            <td>{ends[phase]}</td>
            <DurationCell duration={duration} />
          </tr>
        ))}
      </Table>
    </div>
  );
}
