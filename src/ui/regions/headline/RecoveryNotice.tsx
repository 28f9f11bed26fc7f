/**
 * The notice below the headline after a wipe, a forced new cluster or a panic: what happened, etcd's last log line, and how to
 * recover.
 */

import { type ReactNode, useLayoutEffect } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { exitErrorOf, nameMembers, type Recovery, reconfigAllowedAt, recoveryOf } from '../../../view/index.ts';
import { Button, CloseButton } from '../../components/Button.tsx';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useFrame, useTimedFrame } from '../../core/hooks.ts';
import { useKeptState } from '../../core/keptState.ts';
import { useHistoryQuery } from '../../core/playhead/useHistoryQuery.ts';
import styles from './RecoveryNotice.module.css';

export function RecoveryNotice() {
  const texts = useMessages().recovery;
  const recovery = useFrame(recoveryOf, deepEqual);
  const [dismissed, dismiss] = useKeptState('recovery.dismissed', '');
  const key = `${recovery?.member} ${recovery?.problem} ${recovery?.since}`;
  const isShown = recovery !== undefined && key !== dismissed;
  const { pageState } = useApp();
  useLayoutEffect(() => {
    pageState.setState({ showsRecovery: isShown });
    return () => pageState.setState({ showsRecovery: false });
  }, [pageState, isShown]);
  useAnnouncement(isShown && texts.what[recovery.problem]?.(recovery));
  if (!isShown) return undefined;
  const { problem, step } = recovery;
  return (
    <section className={styles.notice} aria-label={texts.title} data-recovery={problem}>
      <CloseButton className={styles.dismiss} label={texts.dismiss} title={texts.dismiss} onClick={() => dismiss(key)} />
      <p>{texts.what[problem]?.(recovery)}</p>
      {problem !== 'wiped' && problem !== 'former' && <ExitLine key={key} recovery={recovery} />}
      {step === 'quorum' ? <p>{texts.noQuorum}</p> : step !== undefined && <Steps recovery={recovery} />}
    </section>
  );
}

/** The line of the server log that gives the reason for the exit. */
function ExitLine({ recovery: { member, since } }: { readonly recovery: Recovery }) {
  const answer = useHistoryQuery(`${member} ${since}`, (run) =>
    run.query('logLines', since + 1, member, { level: 'warn', text: '' }),
  );
  const text = exitErrorOf(answer?.lines ?? []);
  if (answer === undefined || text === undefined) return undefined;
  // The list of members in an error would fill the notice; the server log has it.
  return (
    <samp translate="no" className={styles.line}>
      {nameMembers(text.replace(/\{ClusterID.*\}/, '{…}'), answer.names)}
    </samp>
  );
}

function Steps({ recovery: { member, name, problem, step } }: { readonly recovery: Recovery }) {
  const messages = useMessages();
  const texts = messages.recovery;
  const { actions } = useApp();
  const allowedAt = useTimedFrame((frame) =>
    reconfigAllowedAt(frame, step === 'remove' ? { type: 'remove', member } : { type: 'add' }),
  );
  const button = (text: string, act: () => void): ReactNode => (
    <>
      <Button onClick={act}>{text}</Button>
      {allowedAt !== undefined && <span className={styles.secondary}>{messages.stage.notBefore(formatClock(allowedAt))}</span>}
    </>
  );
  const removed = (
    <span className={styles.secondary}>
      {texts.remove(name)}{' '}
      <span role="img" aria-label={texts.done}>
        ✓
      </span>
    </span>
  );
  return (
    <div className={styles.steps}>
      <strong>{texts.steps(name)}</strong>
      <ol>
        <li>{step === 'remove' ? button(texts.remove(name), () => actions.remove(member)) : removed}</li>
        <li>{step === 'add' ? button(texts.add(name), () => actions.addMember(false, member)) : texts.add(name)}</li>
      </ol>
      <p>{texts.start}</p>
      {problem === 'former' && (
        <button type="button" className={styles.link} onClick={() => actions.start(member)}>
          {texts.startOld(name)}
        </button>
      )}
    </div>
  );
}
