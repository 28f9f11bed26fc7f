/** The top bar: Learn, the Cluster, Teach and Runs menus, playback controls, search, Share, the View menu, language and help. */

import { LANGUAGES } from '../../../i18n/index.ts';
import { Button } from '../../components/Button.tsx';
import controls from '../../components/controls.module.css';
import { Icon } from '../../components/Icon.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import {
  PHONE,
  useActivity,
  useFrame,
  useLanguage,
  useMedia,
  usePageState,
  useRecent,
  useRun,
  useRunState,
  useSettings,
} from '../../core/hooks.ts';
import { usePageFlag } from '../../core/usePageFlag.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { openRecentRun } from '../../session/replaceRun.ts';
import { CommandMenu } from './CommandMenu.tsx';
import { Clock, LiveIndicator, PlaybackButtons, SpeedMenu } from './PlaybackControls.tsx';
import styles from './TopBar.module.css';
import { ViewSwitch } from './ViewSwitch.tsx';

const SEARCH_KEYS = /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘ K' : 'Ctrl K';

export function TopBar() {
  const { overlay } = useApp();
  const { chrome, topbar } = useMessages();
  const phone = useMedia(PHONE);
  // Only a lesson has buttons of its own to continue with.
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const drawn = useDrawn();
  return (
    <header className={styles.bar} data-region="topbar">
      <div className={styles.left}>
        <h1 className={styles.brand}>etcdscope</h1>
        <ClusterMenu />
        <Button kind="quiet" data-action="learn" aria-haspopup="dialog" onClick={() => overlay.getState().open('catalog')}>
          {topbar.learn}
        </Button>
        {!phone && <CommandMenu menu="teach" name="teach" label={topbar.teach} button={topbar.teach} />}
        <CommandMenu menu="runs" name="runs" label={topbar.runs} button={topbar.runs} />
      </div>
      {!phone && (
        <div className={styles.middle}>
          {(drawn.play || !isInLesson) && <PlaybackButtons />}
          {drawn.timeline && <Clock />}
          {drawn.timeline && <SpeedMenu />}
          {(drawn.play || !isInLesson) && <LiveIndicator />}
        </div>
      )}
      <div className={styles.right}>
        {phone && <LanguageButton />}
        <BackToMyRun />
        {phone ? (
          <CommandMenu menu="more" name="more" label={chrome.more} button={<Icon name="more" />} iconOnly align="end" />
        ) : (
          <ToolButtons />
        )}
      </div>
    </header>
  );
}

function ClusterMenu() {
  const { chrome, topbar } = useMessages();
  const size = useFrame(({ config }) => config.voters.length + config.learners.length);
  return <CommandMenu menu="cluster" name="cluster" label={chrome.sceneMenu(chrome.scene(size))} button={topbar.cluster} />;
}

/** Appears once a run that the user worked in has been replaced. Where space is short, it has a shorter label below its icon. */
function BackToMyRun() {
  const messages = useMessages();
  const app = useApp();
  const { infoOf, previous: target } = useRecent((recent) => recent);
  const run = useRun();
  const isFree = useActivity(({ type }) => type === 'free');
  const isInOwnRun = useRunState(() => isFree && infoOf(run).isEdited);
  usePageFlag('back-button', target !== undefined);
  if (target === undefined) return undefined;
  const { long, short } = isInOwnRun ? messages.persistence.toPreviousRun : messages.persistence.backToMyRun;
  const name = [long, target.title || messages.chrome.scene(target.members), target.lastCommand].filter(Boolean).join(' · ');
  return (
    <Button
      className={styles.back}
      kind="quiet"
      data-action="backToMyRun"
      aria-label={name}
      title={name}
      onClick={() => void openRecentRun(app, target.key)}
    >
      <Icon name="history" />
      <span>{long}</span>
      <small>{short}</small>
    </Button>
  );
}

function ToolButtons() {
  const { chrome, persistence, topbar } = useMessages();
  const { open } = useApp().overlay.getState();
  // The welcome bar offers a new user's first steps. The shortcut works meanwhile.
  const hasSearch = usePageState((page) => !page.isWelcomeOpen);
  const button = { type: 'button', className: controls.button, 'data-kind': 'quiet' } as const;
  return (
    <>
      {hasSearch && (
        <button
          {...button}
          data-action="search"
          aria-label={topbar.search}
          aria-keyshortcuts="Control+K Meta+K"
          title={`${topbar.search} (${SEARCH_KEYS})`}
          onClick={() => open('palette', { query: '' })}
        >
          <Icon name="search" />
          <kbd translate="no" className={styles.keys}>
            {SEARCH_KEYS}
          </kbd>
        </button>
      )}
      <ViewSwitch className={styles.viewSwitch} />
      <button {...button} data-action="send" onClick={() => open('share')}>
        <span className={styles.decoration}>
          <Icon name="send" />
        </span>
        {persistence.share}
      </button>
      <CommandMenu menu="view" name="view" label={topbar.view} button={topbar.view} align="end" />
      <LanguageButton />
      <button
        {...button}
        data-icon="only"
        data-action="help"
        aria-label={chrome.help}
        title={`${chrome.help} (?)`}
        onClick={() => open('help')}
      >
        <Icon name="help" />
      </button>
    </>
  );
}

/** Names the other language in that language, for a user who cannot read the menus. */
function LanguageButton() {
  const messages = useMessages();
  const language = useLanguage();
  const setLanguage = useSettings((settings) => settings.setLanguage);
  const other = LANGUAGES.find((candidate) => candidate.language !== language);
  if (other === undefined) return undefined;
  return (
    <Button
      kind="quiet"
      data-action="language"
      lang={other.language}
      title={messages.chrome.language}
      onClick={() => setLanguage(other.language)}
    >
      {other.name}
    </Button>
  );
}
