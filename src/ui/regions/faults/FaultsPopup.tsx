/** The popup of the Faults button: the faults that are active at the playhead, each with its repair, and new ones to inject. */
import { type RefObject, useRef } from 'react';
import { formatAction } from '../../../i18n/index.ts';
import { type ActiveFault, activeFaultsOf } from '../../../view/index.ts';
import { Button } from '../../components/Button.tsx';
import { Popover } from '../../components/popups/Popover.tsx';
import { SLOW_LATENCY } from '../../core/actions/faultActions.ts';
import { canSlowAll } from '../../core/actions/offeredActions.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, usePageState, useRunState } from '../../core/hooks.ts';
import { ChaosControls } from './chaos/ChaosControls.tsx';
import styles from './FaultsPopup.module.css';

interface FaultsPopupProps {
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}

export function FaultsPopup({ anchor, onClose }: FaultsPopupProps) {
  // The heading takes the focus, so that Space does not crash the cluster, and a phone does not open its keyboard.
  const heading = useRef<HTMLHeadingElement>(null);
  return (
    <Popover anchor={anchor} side="bottom" label={useMessages().chrome.faults} initialFocus={heading} onClose={onClose}>
      <div className={styles.popup} data-popup="faults">
        <ActiveFaults heading={heading} />
        <ClusterFaults close={onClose} />
        <div className={styles.section} data-section="chaos">
          <ChaosSection close={onClose} />
        </div>
      </div>
    </Popover>
  );
}

function ActiveFaults({ heading }: { readonly heading: RefObject<HTMLHeadingElement | null> }) {
  const messages = useMessages();
  const texts = messages.faultList;
  const { actions } = useApp();
  const faults = useFrame(activeFaultsOf, (a, b) => keyOf(a) === keyOf(b));
  const atLive = useRunState((state) => state.atLive);
  const waiting = useRunState((state) => state.waiting).map(keyOf);
  const isPending = ({ undo }: ActiveFault) => undo.length > 0 && undo.every((action) => waiting.includes(keyOf(action)));
  const repairable = faults.filter((fault) => fault.undo.length > 0 && !isPending(fault));
  // The workload outlasts “Repair all”, so that its chart shows the recovery.
  const harmful = repairable.filter((fault) => !isWorkload(fault));
  const workload = messages.workload;

  function repair(chosen: readonly ActiveFault[]): void {
    const [first, ...others] = chosen.flatMap(({ undo }) => undo);
    // The pressed button is about to disappear, and the focus must stay in the popup.
    heading.current?.focus();
    if (first !== undefined) actions.inject(first, ...others);
  }

  return (
    <section className={styles.section}>
      <div className={styles.row}>
        <h2 ref={heading} tabIndex={-1}>
          {texts.active}
        </h2>
        {harmful.length > 1 && (
          <Button kind="quiet" onClick={() => repair(harmful)}>
            {texts.repairAll}
          </Button>
        )}
      </div>
      <ul className={styles.list}>
        {faults.map((fault) => {
          const text = formatAction(messages, fault.description).active;
          return (
            <li key={keyOf(fault)} className={styles.row}>
              <span>{text}</span>
              {isPending(fault) && <small>{texts.pending}</small>}
              {repairable.includes(fault) && (
                <Button
                  data-kind="plain"
                  aria-label={isWorkload(fault) ? workload.stop : texts.repairOf(text)}
                  onClick={() => repair([fault])}
                >
                  {isWorkload(fault) ? workload.stopShort : texts.repair}
                </Button>
              )}
            </li>
          );
        })}
      </ul>
      {faults.length === 0 && <p className={styles.note}>{texts.none}</p>}
      {!atLive && repairable.length > 0 && <p className={styles.note}>{texts.inPast}</p>}
    </section>
  );
}

function isWorkload({ description }: ActiveFault): boolean {
  return description.is === 'workload';
}

function keyOf(value: object): string {
  return JSON.stringify(value);
}

/** The faults that affect every member or every link. */
function ClusterFaults({ close }: { readonly close: () => void }) {
  const { chrome } = useMessages();
  const { actions } = useApp();
  const challengeActions = usePageState((state) => state.challengeActions);
  const offersSlowAll = useFrame((frame) => canSlowAll(frame, challengeActions));
  // A challenge has no name by which it could allow this.
  const offersCrashAll = challengeActions === undefined;
  if (!offersCrashAll && !offersSlowAll) return undefined;
  function inject(action: 'crashAll' | 'slowAll'): void {
    close();
    actions[action]();
  }
  return (
    <div className={`${styles.section} ${styles.buttons}`}>
      {offersCrashAll && (
        <Button data-kind="plain" data-action="crashAll" onClick={() => inject('crashAll')}>
          {chrome.crashAll}
        </Button>
      )}
      {offersSlowAll && (
        <Button data-kind="plain" data-action="slowAll" onClick={() => inject('slowAll')}>
          {chrome.slowAll(SLOW_LATENCY / 1_000)}
        </Button>
      )}
    </div>
  );
}

/** The Chaos section of the Faults popup. */
function ChaosSection({ close }: { readonly close: () => void }) {
  return (
    <>
      <h2>{useMessages().chaos.title}</h2>
      <ChaosControls close={close} />
    </>
  );
}
