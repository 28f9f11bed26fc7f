/**
 * Alerts for internal errors (a member that threw, a failed run, a replay that diverged), with recovery buttons and stack traces,
 * and for a run that has reached a limit.
 */

import { memberName } from '../../../base/index.ts';
import { Button } from '../../components/Button.tsx';
import { updatePage } from '../../core/actions/updatePage.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun, useRunState, useRuns } from '../../core/hooks.ts';
import { resetCluster, swapRuns } from '../../session/replaceRun.ts';
import styles from './FailureAlerts.module.css';

export function FailureAlerts() {
  const messages = useMessages();
  const memberErrors = useRunState((state) => state.thrown);
  const failure = useRunState((state) => state.failure);
  const differs = useRunState((state) => state.replayCheck === 'differs');
  const limit = useRunState((state) => (state.atLive ? state.limit : undefined));
  const isShown = memberErrors.length > 0 || failure !== '' || differs || limit !== undefined;
  if (!isShown) return undefined;
  return (
    <div className={styles.failures} role="alert">
      {failure !== '' && <RunFailure failure={failure} />}
      {limit !== undefined && (
        <div className={styles.failure} data-limit={limit.type}>
          <strong>{limit.type === 'rows' ? messages.chrome.rowLimit(limit.maxRows) : messages.chrome.timeLimit}</strong>
          <p>{messages.chrome.atLimit}</p>
        </div>
      )}
      {differs && (
        <p className={styles.failure} data-failure="replayCheck">
          {messages.chrome.replayMismatch}
        </p>
      )}
      {memberErrors.map(({ member, message, stack }) => (
        <details key={`${member} ${message}`} className={styles.failure} data-failure="member" data-member={member}>
          <summary>{messages.chrome.memberFailed(memberName(member), message)}</summary>
          <pre translate="no" className={styles.stack}>
            {stack}
          </pre>
        </details>
      ))}
    </div>
  );
}

/** The current run cannot continue. Offers a reload or reset, and a return to the previous run if there is one. */
function RunFailure({ failure }: { readonly failure: string }) {
  const { chrome } = useMessages();
  const app = useApp();
  const run = useRun();
  const isPartMissing = useRunState((state) => state.isPartMissing);
  const hasPreviousRun = useRuns((runs) => runs.previousRun !== undefined);
  return (
    <div className={styles.failure} data-failure="run" data-missing={isPartMissing}>
      <h2>{isPartMissing ? chrome.loadFailed : chrome.runFailed}</h2>
      <p>
        {isPartMissing ? chrome.loadFailedDetail : chrome.runFailedDetail} {run.live() > 0 && chrome.canStillReview}
      </p>
      <div className={styles.recovery}>
        {isPartMissing ? (
          <Button kind="primary" onClick={() => void updatePage()}>
            {chrome.reload}
          </Button>
        ) : (
          <Button kind="primary" onClick={() => resetCluster(app, run.scenario.members)}>
            {chrome.reset}
          </Button>
        )}
        {hasPreviousRun && <Button onClick={() => swapRuns(app)}>{chrome.undo}</Button>}
      </div>
      <details>
        <summary>{chrome.failureDetails}</summary>
        <pre translate="no" className={styles.stack}>
          {failure}
        </pre>
      </details>
    </div>
  );
}
