/** The slider below the version chart, which selects the revision to show. */
import { type KeyboardEvent, type PointerEvent, useRef } from 'react';
import { useMessages } from '../../../core/appContext.tsx';
import styles from './Keys.module.css';
import { type RevisionScale, revisionAt, rulerTicks, slotAt } from './revisionScale.ts';

/** Space needed for the texts before and after the handle, px. The text before it may also use the key column. */
const SPACE_BEFORE = 138;
const SPACE_AFTER = 80;

interface RevisionRulerProps {
  readonly scale: RevisionScale;
  readonly revision: number;
  readonly oldest: number;
  readonly newest: number;
  /** The handle's x within the chart, px. */
  readonly at: number;
  readonly onRevision: (revision: number) => void;
  readonly children: React.ReactNode;
}

export function RevisionRuler({ scale, revision, oldest, newest, at, onRevision, children }: RevisionRulerProps) {
  const messages = useMessages().panels.keys;
  const track = useRef<HTMLDivElement>(null);
  const width = slotAt(scale, scale.last + 1);

  const move = (event: PointerEvent) => {
    const box = track.current?.getBoundingClientRect();
    if (box !== undefined) onRevision(Math.max(oldest, Math.min(newest, revisionAt(scale, event.clientX - box.left))));
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const next = {
      ArrowLeft: revision - 1,
      ArrowDown: revision - 1,
      ArrowRight: revision + 1,
      ArrowUp: revision + 1,
      PageUp: revision + 10,
      PageDown: revision - 10,
      Home: oldest,
      End: newest,
    }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    onRevision(Math.max(oldest, Math.min(newest, next)));
  };
  const isNewest = revision === newest;
  return (
    <div
      ref={track}
      className={styles.ruler}
      role="slider"
      tabIndex={0}
      data-arrows="own"
      aria-label={messages.ruler}
      title={messages.drag}
      aria-valuemin={oldest}
      aria-valuemax={newest}
      aria-valuenow={revision}
      aria-valuetext={messages.rulerValue(revision, newest)}
      onPointerDown={(event) => {
        if (event.button !== 0) return;
        event.currentTarget.setPointerCapture(event.pointerId);
        move(event);
      }}
      onPointerMove={(event) => {
        if (event.currentTarget.hasPointerCapture(event.pointerId)) move(event);
      }}
      onKeyDown={onKeyDown}
    >
      <span className={styles.rulerName}>{messages.revision}</span>
      <i className={styles.axis} style={{ left: scale.left, width: width - scale.left }} />
      {rulerTicks(scale)
        .filter((tick) => Math.abs(tick - revision) * scale.slot >= 4) /* the handle shows its own number */
        .map((tick) => (
          <span key={tick} className={styles.mark} style={{ left: slotAt(scale, tick) + scale.slot / 2 }}>
            {tick}
          </span>
        ))}
      {children}
      <i className={styles.handleLine} style={{ left: at }} />
      <span className={styles.handle} style={{ left: at }}>
        {revision}
      </span>
      {(isNewest || at > SPACE_BEFORE) && (
        <span className={styles.handleText} data-side="before" style={{ left: at }}>
          {isNewest ? messages.drag : messages.storeAtRevision}
        </span>
      )}
      {!isNewest && width - at > SPACE_AFTER && (
        <span className={styles.handleText} data-side="after" style={{ left: at }}>
          {messages.ofNewest(newest)}
        </span>
      )}
    </div>
  );
}
