/** The top bar: cluster menu, playback controls, toasts, and the share, language, theme and help buttons. */
import { useState } from 'react';
import { LANGUAGES } from '../../../i18n/index.ts';
import { reconfigAllowedAt } from '../../../view/index.ts';
import { chooseFile } from '../../components/chooseFile.ts';
import controls from '../../components/controls.module.css';
import { CLUSTER_SIZES } from '../../components/format/clusterSizes.ts';
import { formatClock } from '../../components/format/formatTime.ts';
import { Icon } from '../../components/Icon.tsx';
import { Menu, type MenuItem } from '../../components/Menu.tsx';
import { Toasts } from '../../components/Toasts.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import {
  PHONE,
  useFrame,
  useFrameValue,
  useMedia,
  useRecent,
  useRun,
  useRunState,
  useRuns,
  useSettings,
} from '../../core/hooks.ts';
import { isOwnWork } from '../../core/stores/recentRuns.ts';
import type { ThemeChoice } from '../../core/stores/settings.ts';
import { openUserFile } from '../../persistence/importExport/openUserFile.ts';
import { Clock, LiveIndicator, PlaybackButtons, SpeedMenu } from './PlaybackControls.tsx';
import styles from './TopBar.module.css';

const THEMES: readonly ThemeChoice[] = ['light', 'dark', 'black', 'system'];

export function TopBar() {
  const phone = useMedia(PHONE);
  return (
    <header className={styles.bar} data-region="topbar">
      <div className={styles.left}>
        <h1 className={styles.brand}>etcdscope</h1>
        <ClusterMenu />
        <LessonsButton />
      </div>
      {!phone && (
        <div className={styles.middle}>
          <PlaybackButtons />
          <Clock />
          <SpeedMenu />
          <LiveIndicator />
        </div>
      )}
      <div className={styles.right}>
        <Toasts />
        <BackToMyRun />
        {phone ? <MoreMenu /> : <ToolButtons />}
      </div>
    </header>
  );
}

function ClusterMenu() {
  const messages = useMessages();
  const app = useApp();
  const { actions } = app;
  const [scenes, setScenes] = useState<readonly MenuItem[]>([]);
  const [externalItems, setExternalItems] = useState<readonly MenuItem[]>([]);
  const canGoBack = useRuns((runs) => runs.before !== undefined);
  const { members } = useRun().scenario;
  const scene = messages.chrome.scene(useFrame(({ config }) => config.voters.length + config.learners.length));
  const until = useFrameValue((frame) => reconfigAllowedAt(frame, { type: 'add' }));
  const note = until === undefined ? undefined : messages.stage.notBefore(formatClock(until));
  const sizes = CLUSTER_SIZES.map(
    (size): MenuItem => ({
      id: String(size),
      text: messages.chrome.scene(size),
      chosen: size === members,
      choose: () => actions.restart(size),
    }),
  );
  const additions = [true, false].map(
    (learner): MenuItem => ({
      id: learner ? 'addLearner' : 'addMember',
      text: learner ? messages.stage.addLearner : messages.stage.addMember,
      chosen: undefined,
      choose: () => actions.addMember(learner),
      note,
      ...(learner ? { heading: messages.chrome.thisCluster } : {}),
    }),
  );
  const reset: MenuItem = { id: 'reset', text: messages.chrome.reset, chosen: undefined, choose: () => actions.restart(members) };
  const restore: MenuItem = {
    id: 'restore',
    text: messages.snapshotRestore.choose,
    chosen: undefined,
    choose: () => chooseFile((file) => void openUserFile(app, file)),
  };
  const open: MenuItem = { ...restore, id: 'open', text: messages.persistence.choose };
  const library: MenuItem = {
    id: 'library',
    text: messages.persistence.library,
    chosen: undefined,
    choose: () => app.overlay.getState().open('savedRuns'),
  };
  const tutorial: MenuItem = {
    id: 'tutorial',
    text: messages.persistence.tutorial,
    chosen: undefined,
    choose: () => app.overlay.getState().open('tutorial'),
  };
  const comparePreVote: MenuItem = {
    id: 'comparePreVote',
    text: messages.persistence.comparePreVote,
    chosen: undefined,
    choose: () =>
      void app.branches
        .getState()
        .loadManager()
        .then((futures) => futures?.comparePreVote()),
  };
  const goBack: MenuItem = { id: 'goBack', text: messages.chrome.wentBack, chosen: undefined, choose: actions.goBack };
  return (
    <Menu
      name="scene"
      label={messages.chrome.sceneMenu(scene)}
      button={
        <>
          {scene}
          <Icon name="down" />
        </>
      }
      choices={[
        ...sizes,
        reset,
        library,
        open,
        restore,
        ...(canGoBack ? [goBack] : []),
        ...additions,
        comparePreVote,
        ...externalItems,
      ]}
      secondColumn={[tutorial, ...scenes]}
      onOpen={() =>
        void import('./sceneMenuItems.ts')
          .then((module) => {
            setScenes(module.sceneMenuItems(app, messages));
            return module.externalClientMenuItems(app, messages).then(setExternalItems);
          })
          .catch(actions.reportChunkError)
      }
    />
  );
}

/** Appears once a run that the user worked in has been replaced. Where space is short, it has a shorter label below its icon. */
function BackToMyRun() {
  const messages = useMessages();
  const { infoOf, loadManager, previous: target } = useRecent((recent) => recent);
  const run = useRun();
  const isInOwnRun = useRunState(() => isOwnWork(infoOf(run)));
  if (target === undefined) return undefined;
  const { long, short } = isInOwnRun ? messages.persistence.toPreviousRun : messages.persistence.backToMyRun;
  const name = [long, target.title || messages.chrome.scene(target.members), target.lastCommand].filter(Boolean).join(' · ');
  return (
    <button
      type="button"
      className={`${controls.button} ${styles.back}`}
      data-kind="quiet"
      data-action="backToMyRun"
      aria-label={name}
      title={name}
      onClick={() => void loadManager().then((manager) => manager?.open(target.key))}
    >
      <Icon name="history" />
      <span>{long}</span>
      <small>{short}</small>
    </button>
  );
}

function LessonsButton() {
  const messages = useMessages().persistence;
  const { overlay } = useApp();
  return (
    <button
      type="button"
      className={controls.button}
      data-kind="quiet"
      data-action="lessons"
      onClick={() => overlay.getState().open('lessons')}
    >
      {messages.lessons}
    </button>
  );
}

/** The share, language, theme and help buttons. */
function ToolButtons() {
  const messages = useMessages();
  const { overlay } = useApp();
  const language = useSettings((settings) => settings.language);
  const setLanguage = useSettings((settings) => settings.setLanguage);
  const other = LANGUAGES.find((candidate) => candidate.language !== language);
  return (
    <>
      <button
        type="button"
        className={controls.button}
        data-kind="quiet"
        data-icon="only"
        data-action="send"
        aria-label={messages.persistence.send}
        title={messages.persistence.send}
        onClick={() => overlay.getState().open('share')}
      >
        <Icon name="send" />
      </button>
      {other !== undefined && (
        <button
          type="button"
          className={controls.button}
          data-kind="quiet"
          data-action="language"
          lang={other.language}
          title={messages.chrome.language}
          onClick={() => setLanguage(other.language)}
        >
          {other.name}
        </button>
      )}
      <Menu
        name="theme"
        label={messages.chrome.theme}
        button={<Icon name="theme" />}
        iconOnly
        align="end"
        choices={useThemeChoices()}
      />
      <button
        type="button"
        className={controls.button}
        data-kind="quiet"
        data-icon="only"
        data-action="help"
        aria-label={messages.chrome.help}
        title={`${messages.chrome.help} (?)`}
        onClick={() => overlay.getState().open('help')}
      >
        <Icon name="help" />
      </button>
    </>
  );
}

/** The same items in one menu, for phones. */
function MoreMenu() {
  const messages = useMessages();
  const language = useSettings((settings) => settings.language);
  const setLanguage = useSettings((settings) => settings.setLanguage);
  const { actions, overlay } = useApp();
  const languages = LANGUAGES.map(
    (candidate, i): MenuItem => ({
      id: candidate.language,
      text: candidate.name,
      chosen: candidate.language === language,
      choose: () => setLanguage(candidate.language),
      ...(i === 0 ? { heading: messages.chrome.language } : {}),
    }),
  );
  const themes = useThemeChoices().map((choice, i) => (i === 0 ? { ...choice, heading: messages.chrome.theme } : choice));
  const help: MenuItem = {
    id: 'help',
    text: messages.chrome.help,
    chosen: undefined,
    choose: () => overlay.getState().open('help'),
  };
  const send: MenuItem = {
    id: 'send',
    text: messages.persistence.send,
    chosen: undefined,
    choose: () => overlay.getState().open('share'),
  };
  const mark: MenuItem = { id: 'mark', text: messages.persistence.mark, chosen: undefined, choose: actions.editAnnotation };
  return (
    <Menu
      name="more"
      label={messages.chrome.more}
      button={<Icon name="more" />}
      iconOnly
      align="end"
      choices={[send, mark, help, ...languages, ...themes]}
    />
  );
}

function useThemeChoices(): readonly MenuItem[] {
  const messages = useMessages();
  const { overlay } = useApp();
  const theme = useSettings((settings) => settings.theme);
  const setTheme = useSettings((settings) => settings.setTheme);
  const hall = useSettings((settings) => settings.hall);
  const setHall = useSettings((settings) => settings.setPresentationMode);
  const phone = useMedia(PHONE);
  const themes = THEMES.map(
    (choice): MenuItem => ({
      id: choice,
      text: messages.chrome.themes[choice],
      chosen: choice === theme,
      choose: () => setTheme(choice),
    }),
  );
  const large: MenuItem = { id: 'hall', text: messages.chrome.hall, chosen: hall, isToggle: true, choose: () => setHall(!hall) };
  const inClass: MenuItem = {
    id: 'class',
    text: messages.chrome.inClass,
    chosen: undefined,
    choose: () => overlay.getState().open('startClass'),
  };
  return phone ? themes : [...themes, large, inClass];
}
