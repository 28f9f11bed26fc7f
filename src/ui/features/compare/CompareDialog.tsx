/** Dialog that compares two runs side by side (stacked on a phone), with a shared playhead and their first difference marked. */
import { type KeyboardEvent, useEffect, useRef, useSyncExternalStore } from 'react';
import { besideWords } from '../../../i18n/index.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { useBranches } from '../../core/hooks.ts';
import { Icon } from '../../components/Icon.tsx';
import type { Compared } from '../../core/stores/branches.ts';
import { formatClock } from '../../components/format/formatTime.ts';
import styles from './CompareDialog.module.css';
import { type Differing, differingNow } from './runDifferences.ts';
import { Half } from './ComparePane.tsx';
import type { Together } from './syncedPlayback.ts';
import { type Opened, useTogether } from './useComparison.ts';

export function Beside() {
  const pair = useBranches((branches) => branches.compared);
  return pair && <ComparisonView pair={pair} />;
}

function ComparisonView({ pair }: { readonly pair: readonly [Compared, Compared] }) {
  const allMessages = useWords();
  const messages = besideWords(allMessages);
  const { branches } = useHouse();
  const dialog = useRef<HTMLDialogElement>(null);
  const opened = useTogether(pair, messages.firstMark);
  const close = () => branches.setState({ compared: undefined });
  useEffect(() => dialog.current?.showModal(), []);
  const isOpen = typeof opened === 'object';
  return (
    <dialog
      ref={dialog}
      className={styles.beside}
      aria-label={messages.title}
      data-region="beside"
      data-opening={!isOpen || undefined}
      onClose={close}
      onKeyDown={(event) => isOpen && handlePlaybackKey(event, opened.together)}
    >
      <header className={styles.bar}>
        {isOpen ? <PlaybackControls opened={opened} /> : <LoadingProgress progress={opened} />}
        <button
          type="button"
          className={controls.button}
          data-icon="only"
          data-kind="quiet"
          aria-label={messages.close}
          onClick={close}
        >
          <Icon name="close" />
        </button>
      </header>
      <div className={styles.halves}>
        {isOpen &&
          opened.together.runs.map((run, i) => (
            <Half key={i === 0 ? 'left' : 'right'} name={pair[i]?.name(allMessages) ?? ''} run={run} together={opened.together} />
          ))}
      </div>
    </dialog>
  );
}

/** Handles the page's playback shortcuts that apply in a comparison: Space and the arrow keys. */
function handlePlaybackKey(event: KeyboardEvent, together: Together): void {
  const { target, key } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
  if (key === ' ' && target.closest('button') !== null) return;
  const handler = {
    ' ': () => (together.isPlaying() ? together.pause() : together.play()),
    ArrowLeft: together.stepBack,
    ArrowRight: together.step,
  }[key];
  if (handler === undefined || target instanceof HTMLInputElement) return;
  event.preventDefault();
  handler();
}

function LoadingProgress({ progress }: { readonly progress: number | undefined }) {
  const messages = besideWords(useWords());
  if (progress === undefined) return <p role="alert">{messages.failed}</p>;
  return (
    <label className={styles.way}>
      {messages.opening}
      <progress max={1} value={progress} />
    </label>
  );
}

function describeDifferences(messages: ReturnType<typeof besideWords>, { members, areLinks, areCalls }: Differing): string {
  const parts = [...members, ...(areLinks ? [messages.links] : []), ...(areCalls ? [messages.calls] : [])];
  return parts.length === 0 ? messages.sameNow : messages.differing(parts);
}

function PlaybackControls({ opened: { together, first } }: { readonly opened: Opened }) {
  const allMessages = useWords();
  const messages = besideWords(allMessages);
  const now = useSyncExternalStore(together.subscribe, together.now);
  const isPlaying = useSyncExternalStore(together.subscribe, together.isPlaying);
  const [left, right] = together.runs;
  const play = useRef<HTMLButtonElement>(null);
  useEffect(() => play.current?.focus(), []);
  const differing = differingNow(left, right);
  return (
    <>
      <fieldset className={controls.group} aria-label={allMessages.shell.transport}>
        <button
          type="button"
          className={controls.button}
          data-icon="only"
          aria-label={allMessages.shell.stepBack}
          onClick={together.stepBack}
        >
          <Icon name="back" />
        </button>
        <button
          ref={play}
          type="button"
          className={controls.button}
          data-kind="primary"
          onClick={() => (isPlaying ? together.pause() : together.play())}
        >
          <Icon name={isPlaying ? 'pause' : 'play'} />
          {isPlaying ? allMessages.shell.pause : allMessages.shell.play}
        </button>
        <button
          type="button"
          className={controls.button}
          data-icon="only"
          aria-label={allMessages.shell.step}
          onClick={together.step}
        >
          <Icon name="step" />
        </button>
      </fieldset>
      <time className={styles.clock}>{formatClock(now)}</time>
      <button
        type="button"
        className={controls.button}
        disabled={first === undefined}
        onClick={() => first !== undefined && together.seek(first)}
      >
        {first === undefined ? messages.same : messages.first}
        {first !== undefined && <time className={styles.first}>{formatClock(first)}</time>}
      </button>
      <output className={styles.differing}>{describeDifferences(messages, differing)}</output>
      <input
        className={styles.slider}
        type="range"
        aria-label={allMessages.shell.timeline}
        aria-valuetext={formatClock(now)}
        min={0}
        max={together.end}
        value={now}
        onChange={(event) => together.seek(Number(event.target.value))}
      />
    </>
  );
}
