/** Dialog that compares two runs side by side (stacked on a phone), with a shared playhead and their first difference marked. */
import { type KeyboardEvent, useEffect, useRef, useSyncExternalStore } from 'react';
import type { Messages } from '../../../i18n/index.ts';
import { Button, CloseButton, IconButton } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { Icon } from '../../components/Icon.tsx';
import { useModal } from '../../components/useModal.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import type { OverlayProps } from '../../core/stores/overlay.ts';
import styles from './CompareDialog.module.css';
import { ComparePane } from './ComparePane.tsx';
import { OutcomeSummary } from './OutcomeSummary.tsx';
import { RestoredSummary } from './RestoredSummary.tsx';
import { type FrameDifferences, frameDifferences } from './runDifferences.ts';
import type { SyncedPlayback } from './syncedPlayback.ts';
import { type Comparison, useComparison } from './useComparison.ts';

export function CompareDialog({ pair, sameActions, violation }: OverlayProps['compare']) {
  const allMessages = useMessages();
  const messages = allMessages.compare;
  const { overlay } = useApp();
  const comparison = useComparison(
    pair,
    sameActions === undefined ? messages.firstMark : messages.outcomeMark,
    sameActions !== undefined,
    violation,
  );
  const close = () => overlay.getState().close('compare');
  const dialog = useModal();
  const isOpen = typeof comparison === 'object';
  return (
    <dialog
      ref={dialog}
      className={styles.sideBySide}
      aria-label={messages.title}
      data-region="beside"
      data-opening={!isOpen || undefined}
      onClose={close}
      onKeyDown={(event) => isOpen && handlePlaybackKey(event, comparison.playback)}
    >
      <header className={styles.bar}>
        {isOpen ? <PlaybackControls comparison={comparison} /> : <LoadingProgress progress={comparison} />}
        <CloseButton label={messages.close} onClick={close} />
      </header>
      {isOpen && sameActions !== undefined && <OutcomeSummary comparison={comparison} adjustments={sameActions} />}
      {isOpen && violation !== undefined && <RestoredSummary comparison={comparison} violation={violation} />}
      <div className={styles.halves}>
        {isOpen &&
          comparison.playback.runs.map((run, i) => (
            <ComparePane
              key={i === 0 ? 'left' : 'right'}
              name={pair[i]?.name(allMessages) ?? ''}
              run={run}
              playback={comparison.playback}
            />
          ))}
      </div>
    </dialog>
  );
}

/** Handles the page's playback shortcuts that apply in a comparison: Space and the arrow keys. */
function handlePlaybackKey(event: KeyboardEvent, playback: SyncedPlayback): void {
  const { target, key } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
  if (key === ' ' && target.closest('button') !== null) return;
  const handler = {
    ' ': () => (playback.isPlaying() ? playback.pause() : playback.play()),
    ArrowLeft: playback.stepBack,
    ArrowRight: playback.step,
  }[key];
  if (handler === undefined || target instanceof HTMLInputElement) return;
  event.preventDefault();
  handler();
}

function LoadingProgress({ progress }: { readonly progress: number | undefined }) {
  const messages = useMessages().compare;
  if (progress === undefined) return <p role="alert">{messages.failed}</p>;
  return (
    <label className={styles.progress}>
      {messages.opening}
      <progress max={1} value={progress} />
    </label>
  );
}

function describeDifferences(
  messages: Messages['compare'],
  { members, linksDiffer, callsDiffer }: FrameDifferences,
  hasDiverged: boolean,
): string {
  const parts = [...members, ...(linksDiffer ? [messages.links] : []), ...(callsDiffer ? [messages.calls] : [])];
  if (parts.length > 0) return messages.differing(parts);
  return hasDiverged ? messages.sameState : messages.sameNow;
}

function PlaybackControls({ comparison: { playback, firstDifferenceAt, outcomes } }: { readonly comparison: Comparison }) {
  const allMessages = useMessages();
  const messages = allMessages.compare;
  const now = useSyncExternalStore(playback.subscribe, playback.now);
  const isPlaying = useSyncExternalStore(playback.subscribe, playback.isPlaying);
  const [left, right] = playback.runs;
  const play = useRef<HTMLButtonElement>(null);
  useEffect(() => play.current?.focus(), []);
  const differing = frameDifferences(left.frame(), right.frame());
  return (
    <>
      <fieldset className={controls.group} aria-label={allMessages.chrome.playback}>
        <IconButton icon="back" label={allMessages.chrome.stepBack} onClick={playback.stepBack} />
        <Button ref={play} kind="primary" onClick={() => (isPlaying ? playback.pause() : playback.play())}>
          <Icon name={isPlaying ? 'pause' : 'play'} />
          {isPlaying ? allMessages.chrome.pause : allMessages.chrome.play}
        </Button>
        <IconButton icon="step" label={allMessages.chrome.step} onClick={playback.step} />
      </fieldset>
      <time className={styles.clock}>{formatClock(now)}</time>
      <Button
        disabled={firstDifferenceAt === undefined}
        onClick={() => firstDifferenceAt !== undefined && playback.seek(firstDifferenceAt)}
      >
        {
          (outcomes === undefined ? messages.runDifference : messages.outcomeDifference)[
            firstDifferenceAt === undefined ? 'same' : 'first'
          ]
        }
        {firstDifferenceAt !== undefined && <time className={styles.first}>{formatClock(firstDifferenceAt)}</time>}
      </Button>
      <output className={styles.differing}>
        {describeDifferences(messages, differing, firstDifferenceAt !== undefined && now >= firstDifferenceAt)}
      </output>
      <input
        className={styles.slider}
        type="range"
        aria-label={allMessages.chrome.timeline}
        aria-valuetext={formatClock(now)}
        min={0}
        max={playback.end}
        value={now}
        onChange={(event) => playback.seek(Number(event.target.value))}
      />
    </>
  );
}
