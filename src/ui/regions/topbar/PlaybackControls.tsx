/** The playback controls: step, play, clock, speed and live. Clock and speed change every frame and are written outside React. */

import { type MouseEvent, useRef } from 'react';
import { Button, IconButton } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock, formatSpeed } from '../../core/format/formatTime.ts';
import { usePageState, usePainter, useRun, useRunState } from '../../core/hooks.ts';
import { writeText } from '../../core/rendering/domWrites.ts';
import { playAgain, stepBack, stepForward, togglePlayback } from '../../core/shortcutTable.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { CommandMenu } from './CommandMenu.tsx';
import styles from './TopBar.module.css';

export function PlaybackButtons() {
  const messages = useMessages();
  const app = useApp();
  const playing = useRunState((state) => state.playing);
  const atLive = useRunState((state) => state.atLive);
  const hasUserAction = useRunState((state) => state.hasUserAction);
  const isChallenge = usePageState((page) => page.challengeActions !== undefined);
  const { timeline } = useDrawn();
  const playLabel = playing ? messages.chrome.pause : atLive ? messages.chrome.play : messages.chrome.replay;
  const press = (act: (event: MouseEvent) => void) => (event: MouseEvent) => {
    act(event);
    app.scheduler.wake();
  };
  return (
    <fieldset className={controls.group} aria-label={messages.chrome.playback}>
      {hasUserAction && !isChallenge && (
        <Button
          className={styles.again}
          data-action="again"
          aria-label={messages.chrome.again}
          title={`${messages.chrome.againTitle} (R)`}
          onClick={press(() => playAgain(app) || app.actions.refuse(messages.chrome.nothingToReplay))}
        >
          <Icon name="again" />
          <span>{messages.chrome.again}</span>
        </Button>
      )}
      {timeline && (
        <IconButton
          icon="back"
          data-action="stepBack"
          label={messages.chrome.stepBack}
          title={`${messages.chrome.stepBack} (←)`}
          onClick={press(() => stepBack(app))}
        />
      )}
      <Button
        className={styles.play}
        kind="primary"
        data-action="play"
        data-playing={playing}
        title={`${playLabel} (${messages.chrome.space})`}
        onClick={press(() => togglePlayback(app))}
      >
        <Icon name={playing ? 'pause' : 'play'} />
        <span className={styles.playLabel}>{playLabel}</span>
      </Button>
      {timeline && (
        <IconButton
          icon="step"
          data-action="step"
          label={messages.chrome.step}
          title={messages.chrome.stepTitle}
          onClick={press((event) => stepForward(app, event))}
        />
      )}
    </fieldset>
  );
}

export function Clock() {
  const messages = useMessages();
  const run = useRun();
  const digits = useRef<HTMLSpanElement>(null);
  usePainter((shown) => writeText(digits.current, formatClock(shown.playhead())));
  return (
    <time className={styles.clock} title={messages.chrome.clock} data-clock>
      <span className={styles.digits} translate="no" ref={digits} suppressHydrationWarning>
        {formatClock(run.playhead())}
      </span>
    </time>
  );
}

/** Shows the automatic or fixed speed. On a phone the same button also shows the clock. */
export function SpeedMenu({ withClock = false }: { readonly withClock?: boolean }) {
  const messages = useMessages();
  const run = useRun();
  const speed = useRunState((state) => state.speed);
  const factor = useRef<HTMLSpanElement>(null);
  usePainter((shown) => writeText(factor.current, formatSpeed(shown.state().factor)));
  return (
    <CommandMenu
      menu="speed"
      name="speed"
      label={messages.chrome.speedMenu}
      kind={withClock ? 'quiet' : 'plain'}
      button={
        <span className={styles.speedSlot}>
          {withClock && <Clock />}
          <span className={styles.speed} data-pace={speed === 'auto' ? 'auto' : 'fixed'}>
            <b>{speed === 'auto' ? messages.chrome.auto : messages.chrome.fixed}</b>
            <span className={styles.factor} translate="no" ref={factor} data-factor>
              {formatSpeed(run.state().factor)}
            </span>
            {!withClock && <Icon name="down" />}
          </span>
        </span>
      }
    />
  );
}

export function LiveIndicator() {
  const messages = useMessages();
  const run = useRun();
  const { scheduler } = useApp();
  const atLive = useRunState((state) => state.atLive);
  const playing = useRunState((state) => state.playing);
  if (!useDrawn().timeline && atLive) return undefined;
  return (
    <div className={styles.live} data-live={atLive}>
      {atLive ? (
        <span className={styles.now} data-runs={playing} title={playing ? undefined : messages.chrome.pausedAtLatest}>
          <i className={styles.dot} />
          {messages.chrome.live}
        </span>
      ) : (
        <Button
          data-action="live"
          aria-label={messages.chrome.backToLive}
          title={`${messages.chrome.backToLive} (L)`}
          onClick={() => {
            run.backToLive();
            scheduler.wake();
          }}
        >
          <Icon name="live" />
          {messages.chrome.live}
        </Button>
      )}
    </div>
  );
}
