/** Dialog that compares two runs, one above the other, with a shared playhead and time scale, and their first difference marked. */
import { type KeyboardEvent, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import type { Messages } from '../../../i18n/index.ts';
import { Button, CloseButton, IconButton } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { Icon } from '../../components/Icon.tsx';
import { useModal } from '../../components/useModal.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock } from '../../core/format/formatTime.ts';
import { useArrangement } from '../../core/hooks.ts';
import type { OverlayProps } from '../../core/stores/overlay.ts';
import { chartScaleOf } from '../../regions/timeline/chart/chartScale.ts';
import type { SharedAxis } from '../../regions/timeline/chart/TimelineChart.tsx';
import styles from './CompareDialog.module.css';
import { ComparePane, type PanePart } from './ComparePane.tsx';
import { OutcomeSummary } from './OutcomeSummary.tsx';
import { RestoredSummary } from './RestoredSummary.tsx';
import { type FrameDifferences, frameDifferences } from './runDifferences.ts';
import type { SyncedPlayback } from './syncedPlayback.ts';
import { type Comparison, useComparison } from './useComparison.ts';

export function CompareDialog({ pair, sameActions, violation }: OverlayProps['compare']) {
  const allMessages = useMessages();
  const messages = allMessages.compare;
  const { overlay } = useApp();
  const comparison = useComparison(pair, sameActions !== undefined, violation);
  const axis = useSharedAxis(comparison);
  const isPhone = useArrangement((shown) => shown.isPhone);
  const [phonePart, setPhonePart] = useState<PanePart>('timeline');
  const close = () => overlay.getState().close('compare');
  const dialog = useModal();
  const titles = pair.map(({ name }) => name(allMessages));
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
      {isOpen && sameActions !== undefined && <OutcomeSummary comparison={comparison} adjustments={sameActions} titles={titles} />}
      {isOpen && violation !== undefined && <RestoredSummary comparison={comparison} violation={violation} />}
      <div className={styles.halves} data-scrolls={(isPhone && phonePart === 'stage') || undefined}>
        {isOpen &&
          axis !== undefined &&
          comparison.playback.runs.map((run, i) => (
            <ComparePane
              key={i === 0 ? 'left' : 'right'}
              name={titles[i] ?? ''}
              run={run}
              playback={comparison.playback}
              axis={axis}
              part={isPhone ? phonePart : undefined}
              showsData={violation !== undefined}
            />
          ))}
      </div>
      {isOpen && isPhone && <PartChoice chosen={phonePart} onChoose={setPhonePart} />}
    </dialog>
  );
}

function PartChoice({ chosen, onChoose }: { readonly chosen: PanePart; readonly onChoose: (part: PanePart) => void }) {
  const { chrome, workbench } = useMessages();
  return (
    <fieldset className={styles.parts} aria-label={workbench.chooseView}>
      {(['stage', 'timeline'] as const).map((part) => (
        <Button
          key={part}
          kind={part === chosen ? 'primary' : undefined}
          aria-pressed={part === chosen}
          onClick={() => onChoose(part)}
        >
          {part === 'stage' ? chrome.tabs.stage : chrome.tabs.time}
        </Button>
      ))}
    </fieldset>
  );
}

/** Undefined until the runs are replayed. */
function useSharedAxis(comparison: Comparison | number | undefined): SharedAxis | undefined {
  const messages = useMessages().compare;
  return useMemo(() => {
    if (typeof comparison !== 'object') return undefined;
    const { playback, firstDifferenceAt: time, outcomes } = comparison;
    const name = (outcomes === undefined ? messages.runDifference : messages.outcomeDifference).first;
    const marker = time === undefined ? undefined : ({ time, kind: 'action', name } as const);
    // Seeking to the same time repaints both panes.
    return { scale: chartScaleOf(playback), end: playback.end, marker, onZoom: () => playback.seek(playback.now()) };
  }, [comparison, messages]);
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
