/**
 * The invariants panel: the latest violation, exceptions, the state of each invariant at the playhead, availability, and discarded
 * data.
 */
import { useState } from 'react';
import { type FirstViolation, firstViolations, type InvariantStatus } from '../../../../view/index.ts';
import { hasUnsafeSwitch } from '../../../../workers/index.ts';
import { Button } from '../../../components/Button.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { formatClock } from '../../../core/format/formatTime.ts';
import { useRun, useRunState, useTimedFrame } from '../../../core/hooks.ts';
import { useHistoryQuery } from '../../../core/playhead/useHistoryQuery.ts';
import { useIsMonitored } from '../../../core/playhead/useIsMonitored.ts';
import { useLatestViolation } from '../../../core/playhead/useLatestViolation.ts';
import { backupOf } from '../../../core/run/backup.ts';
import shared from '../shared/List.module.css';
import { Panel } from '../shared/Panel.tsx';
import { QueryPending } from '../shared/QueryPending.tsx';
import styles from './Invariants.module.css';
import { Availability, Baselines, Exceptions, Panics } from './ReportSections.tsx';
import { ViolationView } from './ViolationView.tsx';

/** The first invariants of the list are those of the paper's Figure 3. */
const RAFT_PROPERTIES = 5;

const MARKS = { holds: '✓', excused: '!', undecided: '?' };

export function InvariantsPanel() {
  const texts = useMessages().invariants;
  const { arrangement, overlay } = useApp();
  const run = useRun();
  const showHistory = () => arrangement.dispatch({ type: 'showRegion', region: 'history' });
  const playhead = useTimedFrame((frame) => frame.time);
  const atLive = useRunState((state) => state.atLive && state.revision);
  const queried = useHistoryQuery(`${playhead} ${atLive}`, async (history, time) => ({
    time: time - 1,
    report: await history.query('invariants', time),
  }));
  const answer = useIsMonitored() ? queried : undefined;
  const differs = useRunState((state) => state.replayCheck === 'differs');
  const latest = useLatestViolation();
  // Several invariants can fail at one instant, so the time alone does not say which one was picked.
  const [picked, pick] = useState<FirstViolation>();
  const shown = picked !== undefined && picked.violation.time === latest?.violation.time ? picked : latest;
  const show = (first: FirstViolation) => {
    pick(first);
    run.seek(first.violation.time);
  };
  const { invariants = [], excused = [] } = answer?.report ?? {};
  const hasExceptions = excused.length > 0 || invariants.some(({ undecided }) => undecided > 0);
  const isUnsafe = hasUnsafeSwitch(run.scenario.unsafe);
  const groups = { raft: invariants.slice(0, RAFT_PROPERTIES), etcd: invariants.slice(RAFT_PROPERTIES) };
  function summary() {
    if (answer === undefined)
      return (
        <>
          <b>{texts.notChecked}</b> {!differs && <QueryPending />}
        </>
      );
    if (hasExceptions) return <b>{texts.holdExcept}</b>;
    return (
      <>
        <b>{texts.allHold}</b> {isUnsafe ? texts.unsafeWhy : texts.allHoldWhy}
      </>
    );
  }
  return (
    <Panel panel="invariants" note={answer && texts.upTo(formatClock(answer.time))}>
      <div className={shared.body}>
        {shown !== undefined ? (
          <ViolationView key={`${shown.violation.rule} ${shown.violation.time}`} first={shown} />
        ) : (
          <p className={styles.summary}>{summary()}</p>
        )}
        {answer !== undefined && (
          <>
            {hasExceptions && <Exceptions excused={excused} invariants={invariants} />}
            <Panics panics={answer.report.panics} />
            {/* A challenge starts from its backup, so its start has discarded nothing. */}
            <Baselines baselines={answer.report.baselines.filter(({ time }) => time > 0 || backupOf(run) === undefined)} />
            {(['raft', 'etcd'] as const).map((group) => (
              <section key={group}>
                <h3 className={shared.heading}>{texts.groups[group]}</h3>
                <ul>
                  {groups[group].map((status) => (
                    <InvariantRow
                      key={status.invariant}
                      status={status}
                      hasException={excused.some(({ invariant }) => invariant === status.invariant)}
                      onShow={show}
                    />
                  ))}
                </ul>
              </section>
            ))}
            <Availability availability={answer.report.availability} time={answer.time} />
            <p className={`${styles.buttons} ${styles.footer}`}>
              <Button onClick={() => overlay.getState().open('lab')}>{texts.openLab}</Button>
              <Button onClick={showHistory}>{texts.openHistory}</Button>
            </p>
          </>
        )}
      </div>
    </Panel>
  );
}

interface InvariantRowProps {
  readonly status: InvariantStatus;
  readonly hasException: boolean;
  readonly onShow: (first: FirstViolation) => void;
}

function InvariantRow({ status: { invariant, checks, undecided, violations }, hasException, onShow }: InvariantRowProps) {
  const messages = useMessages();
  const texts = messages.invariants;
  const { names, state } = messages.panels.invariants;
  const firsts = firstViolations(violations);
  const holds = firsts.length === 0;
  const mark = hasException ? 'excused' : undecided > 0 ? 'undecided' : 'holds';
  return (
    <li className={styles.row} data-invariant={invariant} data-holds={holds && (mark === 'holds' || mark)}>
      <span className={styles.mark} role="img" aria-label={holds ? texts.marks[mark] : state(firsts.every(({ isRisk }) => isRisk))}>
        {holds ? MARKS[mark] : '✕'}
      </span>
      <div className={shared.text}>
        <p className={styles.rowHead}>
          <b>{names[invariant]}</b>
          <span className={shared.note} data-checks={checks}>
            {undecided === 0 ? texts.checks(checks) : `${texts.checks(checks)} · ${texts.undecided(undecided)}`}
          </span>
        </p>
        <p className={shared.why}>{texts.statements[invariant]}</p>
        {firsts.map((first) => (
          <button key={first.violation.rule} type="button" className={styles.link} onClick={() => onShow(first)}>
            {texts.goTo(state(first.isRisk), formatClock(first.violation.time))}
          </button>
        ))}
      </div>
    </li>
  );
}
