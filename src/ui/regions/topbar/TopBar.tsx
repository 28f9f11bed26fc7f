/** The top bar: cluster menu, playback controls, toasts, and the share, language, theme and help buttons. */
import { useState } from 'react';
import { LANGUAGES } from '../../../i18n/index.ts';
import { refusedUntil } from '../../../view/index.ts';
import { chooseFile } from '../../components/chooseFile.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { PHONE, useDesk, useFrame, useMedia, useMoment, useRecent, useRun, useRuns, useSettings } from '../../core/hooks.ts';
import { Icon } from '../../components/Icon.tsx';
import { type Choice, Menu } from '../../components/Menu.tsx';
import { takeFile } from '../../persistence/importExport/openUserFile.ts';
import type { ThemeChoice } from '../../core/stores/settings.ts';
import { Toasts } from '../../components/Toasts.tsx';
import { formatClock } from '../../components/format/formatTime.ts';
import { SIZES } from '../../components/format/clusterSizes.ts';
import styles from './TopBar.module.css';
import { Clock, Live, Pace, Transport } from './PlaybackControls.tsx';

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
          <Transport />
          <Clock />
          <Pace />
          <Live />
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
  const messages = useWords();
  const app = useHouse();
  const { acts } = app;
  const [scenes, setScenes] = useState<readonly Choice[]>([]);
  const [externalItems, setExternalItems] = useState<readonly Choice[]>([]);
  const canGoBack = useRuns((runs) => runs.before !== undefined);
  const { members } = useRun().scenario;
  const scene = messages.shell.scene(useFrame(({ config }) => config.voters.length + config.learners.length));
  const until = useMoment((frame) => refusedUntil(frame, { type: 'add' }));
  const note = until === undefined ? undefined : messages.stage.notBefore(formatClock(until));
  const sizes = SIZES.map(
    (size): Choice => ({
      id: String(size),
      text: messages.shell.scene(size),
      chosen: size === members,
      choose: () => acts.restart(size),
    }),
  );
  const additions = [true, false].map(
    (learner): Choice => ({
      id: learner ? 'addLearner' : 'addMember',
      text: learner ? messages.stage.addLearner : messages.stage.addMember,
      chosen: undefined,
      choose: () => acts.addMember(learner),
      note,
      ...(learner ? { heading: messages.shell.thisCluster } : {}),
    }),
  );
  const reset: Choice = { id: 'reset', text: messages.shell.reset, chosen: undefined, choose: () => acts.restart(members) };
  const restore: Choice = {
    id: 'restore',
    text: messages.restore.choose,
    chosen: undefined,
    choose: () => chooseFile((file) => void takeFile(app, file)),
  };
  const open: Choice = { ...restore, id: 'open', text: messages.kept.choose };
  const library: Choice = {
    id: 'library',
    text: messages.kept.library,
    chosen: undefined,
    choose: () => app.arrivals.getState().open('library'),
  };
  const tutorial: Choice = {
    id: 'tutorial',
    text: messages.kept.tutorial,
    chosen: undefined,
    choose: () => app.arrivals.getState().open('tutorial'),
  };
  const comparePreVote: Choice = {
    id: 'comparePreVote',
    text: messages.kept.comparePreVote,
    chosen: undefined,
    choose: () =>
      void app.branches
        .getState()
        .futures()
        .then((futures) => futures?.comparePreVote()),
  };
  const goBack: Choice = { id: 'goBack', text: messages.shell.wentBack, chosen: undefined, choose: acts.goBack };
  return (
    <Menu
      name="scene"
      label={messages.shell.sceneMenu(scene)}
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
      beside={[tutorial, ...scenes]}
      onOpen={() =>
        void import('./sceneMenuItems.ts')
          .then((module) => {
            setScenes(module.sceneChoices(app, messages));
            return module.doorChoices(app, messages).then(setExternalItems);
          })
          .catch(acts.missPart)
      }
    />
  );
}

/** Appears once a run that the user worked in has been replaced. */
function BackToMyRun() {
  const label = useWords().kept.backToMyRun;
  const key = useRecent((recent) => recent.previous);
  const actions = useRecent((recent) => recent.actions);
  if (key === undefined) return undefined;
  return (
    <button
      type="button"
      className={`${controls.button} ${styles.back}`}
      data-kind="quiet"
      data-action="backToMyRun"
      aria-label={label}
      title={label}
      onClick={() => void actions().then((loaded) => loaded?.open(key))}
    >
      <Icon name="undo" />
      <span>{label}</span>
    </button>
  );
}

function LessonsButton() {
  const messages = useWords().kept;
  const { arrivals } = useHouse();
  return (
    <button
      type="button"
      className={controls.button}
      data-kind="quiet"
      data-action="lessons"
      onClick={() => arrivals.getState().open('lessons')}
    >
      {messages.lessons}
    </button>
  );
}

/** The share, language, theme and help buttons. */
function ToolButtons() {
  const messages = useWords();
  const { arrivals, desk } = useHouse();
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
        aria-label={messages.kept.send}
        title={messages.kept.send}
        onClick={() => arrivals.getState().open('send')}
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
          title={messages.shell.language}
          onClick={() => setLanguage(other.language)}
        >
          {other.name}
        </button>
      )}
      <Menu
        name="theme"
        label={messages.shell.theme}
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
        aria-label={messages.shell.help}
        title={`${messages.shell.help} (?)`}
        onClick={() => desk.getState().setHelpOpen(true)}
      >
        <Icon name="help" />
      </button>
    </>
  );
}

/** The same items in one menu, for phones. */
function MoreMenu() {
  const messages = useWords();
  const language = useSettings((settings) => settings.language);
  const setLanguage = useSettings((settings) => settings.setLanguage);
  const setHelpOpen = useDesk((desk) => desk.setHelpOpen);
  const { acts, arrivals } = useHouse();
  const languages = LANGUAGES.map(
    (candidate, i): Choice => ({
      id: candidate.language,
      text: candidate.name,
      chosen: candidate.language === language,
      choose: () => setLanguage(candidate.language),
      ...(i === 0 ? { heading: messages.shell.language } : {}),
    }),
  );
  const themes = useThemeChoices().map((choice, i) => (i === 0 ? { ...choice, heading: messages.shell.theme } : choice));
  const help: Choice = { id: 'help', text: messages.shell.help, chosen: undefined, choose: () => setHelpOpen(true) };
  const send: Choice = {
    id: 'send',
    text: messages.kept.send,
    chosen: undefined,
    choose: () => arrivals.getState().open('send'),
  };
  const mark: Choice = { id: 'mark', text: messages.kept.mark, chosen: undefined, choose: acts.writeMark };
  return (
    <Menu
      name="more"
      label={messages.shell.more}
      button={<Icon name="more" />}
      iconOnly
      align="end"
      choices={[send, mark, help, ...languages, ...themes]}
    />
  );
}

function useThemeChoices(): readonly Choice[] {
  const messages = useWords();
  const { arrivals } = useHouse();
  const theme = useSettings((settings) => settings.theme);
  const setTheme = useSettings((settings) => settings.setTheme);
  const hall = useSettings((settings) => settings.hall);
  const setHall = useSettings((settings) => settings.setHall);
  const phone = useMedia(PHONE);
  const themes = THEMES.map(
    (choice): Choice => ({
      id: choice,
      text: messages.shell.themes[choice],
      chosen: choice === theme,
      choose: () => setTheme(choice),
    }),
  );
  const large: Choice = { id: 'hall', text: messages.shell.hall, chosen: hall, alone: true, choose: () => setHall(!hall) };
  const inClass: Choice = {
    id: 'class',
    text: messages.shell.inClass,
    chosen: undefined,
    choose: () => arrivals.getState().open('class'),
  };
  return phone ? themes : [...themes, large, inClass];
}
