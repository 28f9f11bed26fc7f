/** The playback controls, as items of a bar. The clock changes every frame and is written outside React. */

import { type MouseEvent, useRef } from 'react';
import { Button, IconButton } from '../../components/Button.tsx';
import { type BarItem, FullForm, ShortForm, ShortFormIcon } from '../../components/bar/Bar.tsx';
import controls from '../../components/controls.module.css';
import { Icon } from '../../components/Icon.tsx';
import { StableLabel } from '../../components/StableLabel.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { formatClock, formatSpeed } from '../../core/format/formatTime.ts';
import { useArrangement, usePageState, usePainter, useRun, useRunState } from '../../core/hooks.ts';
import { playAgain, stepBack, stepForward, togglePlayback } from '../../core/keyboard/shortcutTable.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { plainItem } from '../../core/menuItem.ts';
import { useIsPastMarked } from '../../core/playhead/useIsPastMarked.ts';
import { writeText } from '../../core/rendering/domWrites.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { CommandMenu, useCommandItems } from './CommandMenu.tsx';
import { priorityOf } from './priorities.ts';
import styles from './TopBar.module.css';

type PlaybackItems = Readonly<Record<'again' | 'buttons' | 'clock' | 'speed' | 'live', BarItem>>;

/** @param isCompact the buttons have no labels, and the speed's button also shows the clock */
export function usePlaybackItems(isCompact: boolean): PlaybackItems {
  const { chrome } = useMessages();
  const app = useApp();
  const itemsOf = useCommandItems();
  const { titleOf } = useKeyHints();
  const hasUserAction = useRunState((state) => state.hasUserAction);
  const offersAgain = usePageState((page) => page.challengeActions === undefined);

  function again(): void {
    if (!playAgain(app)) app.actions.refuse(chrome.nothingToReplay);
    app.scheduler.wake();
  }

  return {
    again: {
      id: 'again',
      shortenAt: priorityOf('againLabel'),
      hideAt: priorityOf('again'),
      menuItems: offersAgain ? () => [plainItem('again', chrome.again, again)] : undefined,
      // In a top bar it keeps its space during a challenge, so that Play does not move.
      content: (offersAgain || !isCompact) && (
        <Button
          className={offersAgain ? undefined : styles.reserved}
          data-action={offersAgain ? 'again' : undefined}
          aria-label={chrome.again}
          aria-disabled={!hasUserAction}
          title={titleOf(chrome.againTitle, 'R')}
          onClick={again}
        >
          <Icon name="again" />
          {!isCompact && <FullForm>{chrome.again}</FullForm>}
        </Button>
      ),
    },
    buttons: { id: 'playback', shortenAt: priorityOf('playLabel'), content: <PlaybackButtons hasLabel={!isCompact} /> },
    clock: { id: 'clock', className: styles.spaced, hideAt: priorityOf('clock'), content: <Clock /> },
    speed: {
      id: 'speed',
      shortenAt: priorityOf('speedLabel'),
      hideAt: priorityOf('speed'),
      menuItems: () => itemsOf('speed', chrome.speedMenu),
      content: <SpeedMenu withClock={isCompact} />,
    },
    live: { id: 'live', shortenAt: priorityOf('liveLabel'), content: <LiveIndicator /> },
  };
}

function PlaybackButtons({ hasLabel }: { readonly hasLabel: boolean }) {
  const { chrome } = useMessages();
  const app = useApp();
  const playing = useRunState((state) => state.playing);
  const atLive = useRunState((state) => state.atLive);
  const { timeline } = useDrawn();
  // Given logs are worked through step by step, in Simple too.
  const hasSteps = useArrangement(({ givenLength }) => givenLength !== undefined) || timeline;
  const playLabel = playing ? chrome.pause : atLive ? chrome.play : chrome.replay;
  const press = (act: (event: MouseEvent) => void) => (event: MouseEvent) => {
    act(event);
    app.scheduler.wake();
  };
  return (
    <fieldset className={controls.group} aria-label={chrome.playback}>
      {hasSteps && (
        <IconButton
          icon="back"
          data-action="stepBack"
          label={chrome.stepBack}
          title={`${chrome.stepBack} (←)`}
          onClick={press(() => stepBack(app))}
        />
      )}
      <Button
        className={styles.play}
        kind="primary"
        data-action="play"
        data-playing={playing}
        aria-label={playLabel}
        title={`${playLabel} (${chrome.space})`}
        onClick={press(() => togglePlayback(app))}
      >
        <Icon name={playing ? 'pause' : 'play'} />
        {hasLabel && (
          <FullForm>
            <span className={styles.playLabel}>{playLabel}</span>
          </FullForm>
        )}
      </Button>
      {hasSteps && (
        <IconButton
          icon="step"
          data-action="step"
          label={chrome.step}
          title={chrome.stepTitle}
          onClick={press((event) => stepForward(app, event))}
        />
      )}
    </fieldset>
  );
}

function Clock() {
  const messages = useMessages();
  const run = useRun();
  const digits = useRef<HTMLSpanElement>(null);
  const isPastMarked = useIsPastMarked();
  usePainter((shown) => {
    // In a drag it changes with the other texts, so that the moves between two ticks need no layout.
    const time = shown.state().isScrubbing ? shown.publishedFrame().time : shown.playhead();
    writeText(digits.current, formatClock(time));
  });
  return (
    <time className={styles.clock} data-in-past={isPastMarked || undefined} title={messages.chrome.clock} data-clock>
      <span className={styles.digits} translate="no" ref={digits} suppressHydrationWarning>
        {formatClock(run.playhead())}
      </span>
    </time>
  );
}

/** No fixed speed has a longer label. */
const WIDEST_SPEED = '1/1000×';

/** Names the automatic speed, or shows a fixed one. The automatic speed's changing number is only in the menu. */
function SpeedMenu({ withClock }: { readonly withClock: boolean }) {
  const { chrome } = useMessages();
  const speed = useRunState((state) => state.speed);
  const fixed = speed === 'auto' ? undefined : `${formatSpeed(speed)}×`;
  return (
    <CommandMenu
      menu="speed"
      label={chrome.speedMenu}
      buttonLabel={fixed === undefined ? chrome.auto : `${chrome.speedMenu} ${fixed}`}
      kind={withClock ? 'quiet' : 'plain'}
      button={
        <span className={withClock ? styles.speedWithClock : undefined}>
          {withClock && <Clock />}
          <span className={styles.speed} data-pace={speed === 'auto' ? 'auto' : 'fixed'}>
            <FullForm>
              <StableLabel among={[chrome.auto]}>{fixed ?? chrome.auto}</StableLabel>
            </FullForm>
            <ShortForm among={[chrome.autoShort, WIDEST_SPEED]}>{fixed ?? chrome.autoShort}</ShortForm>
            {!withClock && <Icon name="down" />}
          </span>
        </span>
      }
    />
  );
}

/** The label and the button have one width, so that rewinding moves nothing. */
function LiveIndicator() {
  const { chrome } = useMessages();
  const run = useRun();
  const { scheduler } = useApp();
  const isPastMarked = useIsPastMarked();
  const atLive = useRunState((state) => state.atLive);
  const playing = useRunState((state) => state.playing);
  const isShown = useDrawn().timeline || !atLive;
  const { titleOf } = useKeyHints();
  return (
    <div className={isShown ? undefined : styles.reserved} data-live={isShown ? atLive : undefined}>
      {atLive ? (
        <span
          className={`${controls.button} ${styles.now}`}
          data-runs={playing}
          title={playing ? chrome.live : chrome.pausedAtLatest}
        >
          <i className={styles.dot} />
          <FullForm>
            <span className={styles.liveLabel}>
              <StableLabel among={[chrome.live, chrome.backToLive]}>{chrome.live}</StableLabel>
            </span>
          </FullForm>
        </span>
      ) : (
        <Button
          className={isPastMarked ? styles.past : undefined}
          data-action="live"
          aria-label={chrome.backToLive}
          title={titleOf(chrome.backToLive, 'L')}
          onClick={() => {
            run.backToLive();
            scheduler.wake();
          }}
        >
          <ShortFormIcon>
            <Icon name="live" />
          </ShortFormIcon>
          <FullForm>{chrome.backToLive}</FullForm>
        </Button>
      )}
    </div>
  );
}
