/** The frame around a cluster in the past. Its note says how long ago that is, and that acting starts a branch. */
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun, useTimedFrame } from '../../core/hooks.ts';
import styles from './PastFrame.module.css';
import type { PlacedPastNote } from './plan/placePastNote.ts';

export function PastFrame({ note }: { readonly note: PlacedPastNote | undefined }) {
  const { chrome } = useMessages();
  const { scheduler } = useApp();
  const run = useRun();
  const ago = useTimedFrame(({ time }) => chrome.ago(run.live() - time));

  function backToLive(): void {
    run.backToLive();
    scheduler.wake();
  }

  return (
    <div className={styles.frame} data-past-frame>
      {note && (
        <div
          className={styles.note}
          style={{ left: note.x, top: note.y, width: note.width, height: note.height, fontSize: note.fontSize }}
          // A press on the note must not draw a wall, or reach a link behind it.
          onPointerDown={(event) => event.stopPropagation()}
        >
          <b>{ago}</b>
          {note.form === 'full' && (
            <button type="button" onClick={backToLive}>
              {chrome.backToLive}
            </button>
          )}
          {note.form !== 'brief' && <p>{chrome.actingBranches}</p>}
        </div>
      )}
    </div>
  );
}
