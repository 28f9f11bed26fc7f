/** The top bar: Learn, the Cluster, Teach and Runs menus, playback controls, search, Share, the View menu, language and help. */

import { memo } from 'react';
import { LANGUAGES } from '../../../i18n/index.ts';
import { unplacedMembersOf } from '../../../view/index.ts';
import { Button, IconButton } from '../../components/Button.tsx';
import { Bar, type BarItem, FullForm, ShortForm, spacer } from '../../components/bar/Bar.tsx';
import { Icon } from '../../components/Icon.tsx';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useFrame, useLanguage, useRecent, useSettings } from '../../core/hooks.ts';
import { useKeyHints } from '../../core/keyboard/singleKeyShortcuts.ts';
import { plainItem } from '../../core/menuItem.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { openRecentRun } from '../../session/replaceRun.ts';
import { CommandMenu, useCommandItems } from './CommandMenu.tsx';
import { priorityOf } from './priorities.ts';
import styles from './TopBar.module.css';
import { usePlaybackItems } from './usePlaybackItems.tsx';
import { useViewSwitch } from './useViewSwitch.tsx';

const SEARCH_KEYS = /Mac|iPhone|iPad/.test(navigator.userAgent) ? '⌘ K' : 'Ctrl K';

/** @param isCompact the layout has a playback bar of its own, and the teacher's tools are always in the menu */
export const TopBar = memo(function TopBar({ isCompact = false }: { readonly isCompact?: boolean }) {
  const { open } = useApp().overlay.getState();
  const { topbar } = useMessages();
  const itemsOf = useCommandItems();
  const drawn = useDrawn();
  // Only a lesson has buttons of its own to continue with.
  const hasPlay = useActivity(({ type }) => type !== 'lesson') || drawn.play;
  const { again, buttons, clock, speed, live } = usePlaybackItems(false);
  const back = useBackToMyRun(isCompact);
  const viewSwitch = useViewSwitch();
  const language = useLanguageButton();
  const { search, share, help } = useTools();
  const shortenAt = priorityOf('padding');
  const menu = (id: 'teach' | 'runs' | 'view'): BarItem => ({
    id,
    shortenAt,
    hideAt: priorityOf(id),
    menuItems: () => itemsOf(id, topbar[id]),
    content: <CommandMenu menu={id} label={topbar[id]} button={topbar[id]} align={id === 'view' ? 'end' : 'start'} />,
  });
  const learn = (
    <Button kind="quiet" data-action="learn" aria-haspopup="dialog" onClick={() => open('catalog')}>
      {topbar.learn}
    </Button>
  );
  const first: readonly BarItem[] = [
    { id: 'brand', hideAt: priorityOf('brand'), content: <span className={styles.brand} aria-hidden="true" /> },
    { id: 'cluster', shortenAt, content: <ClusterMenu /> },
    { id: 'learn', shortenAt, content: learn },
  ];
  const rest = isCompact
    ? [
        menu('runs'),
        spacer('end'),
        language,
        back,
        ...[search, share, help, menu('teach'), menu('view')].map(({ content, ...item }) => item),
      ]
    : [
        ...[menu('teach'), menu('runs'), spacer('start')],
        ...(hasPlay ? [again, buttons] : []),
        ...(drawn.timeline ? [clock, speed] : []),
        ...[hasPlay && live, spacer('end'), back, search, viewSwitch, share, menu('view'), language, help],
      ];
  return (
    <header className={styles.bar} data-region="topbar">
      <RegionHeading region="topBar" />
      <Bar className={styles.items} menuName="more" items={[...first, ...rest]} />
    </header>
  );
});

function ClusterMenu() {
  const { chrome, topbar } = useMessages();
  const size = useFrame((frame) => {
    const { voters, learners, unplacedVoters } = frame.config;
    return voters.length + learners.length + unplacedVoters + unplacedMembersOf(frame).learners;
  });
  return <CommandMenu menu="cluster" label={chrome.sceneMenu(chrome.scene(size))} button={topbar.cluster} />;
}

/**
 * Appears once a run that the user worked in has been replaced. Beside Play it keeps its space until then, so that Play does not
 * move.
 */
function useBackToMyRun(isCompact: boolean): BarItem | false {
  const { chrome, persistence } = useMessages();
  const app = useApp();
  const target = useRecent(({ previous }) => previous);
  const { long, short } = persistence.backToMyRun;
  const name = target && [long, target.title || chrome.scene(target.members), target.lastCommand].filter(Boolean).join(' · ');
  const goBack = () => target && void openRecentRun(app, target.key);
  return (
    (target !== undefined || !isCompact) && {
      id: 'back',
      shortenAt: priorityOf('backLabel'),
      hideAt: priorityOf('back'),
      menuItems: target && (() => [plainItem('backToMyRun', long, goBack)]),
      content: (
        <Button
          className={`${styles.back} ${target ? '' : styles.reserved}`}
          kind="quiet"
          data-action={target && 'backToMyRun'}
          aria-label={name}
          title={name}
          onClick={goBack}
        >
          <FullForm>
            <Icon name="history" />
            {long}
          </FullForm>
          <ShortForm>{short}</ShortForm>
        </Button>
      ),
    }
  );
}

function useTools(): Readonly<Record<'search' | 'share' | 'help', BarItem>> {
  const { titleOf } = useKeyHints();
  const { chrome, persistence, topbar } = useMessages();
  const { open } = useApp().overlay.getState();
  const search = () => open('palette', { query: '' });
  const share = () => open('share');
  const help = () => open('help');
  const priorities = { shortenAt: priorityOf('ornaments'), hideAt: priorityOf('tools') };
  return {
    search: {
      id: 'search',
      ...priorities,
      menuItems: () => [plainItem('search', topbar.search, search)],
      content: (
        <Button
          kind="quiet"
          data-action="search"
          aria-label={topbar.search}
          aria-keyshortcuts="Control+K Meta+K"
          title={`${topbar.search} (${SEARCH_KEYS})`}
          onClick={search}
        >
          <Icon name="search" />
          <FullForm>
            <kbd translate="no" className={styles.keys}>
              {SEARCH_KEYS}
            </kbd>
          </FullForm>
        </Button>
      ),
    },
    share: {
      id: 'share',
      ...priorities,
      menuItems: () => [plainItem('send', persistence.share, share)],
      content: (
        <Button kind="quiet" data-action="send" onClick={share}>
          <FullForm>
            <Icon name="send" />
          </FullForm>
          {persistence.share}
        </Button>
      ),
    },
    help: {
      id: 'help',
      ...priorities,
      menuItems: () => [plainItem('help', chrome.help, help)],
      content: (
        <IconButton
          icon="help"
          kind="quiet"
          data-action="help"
          label={chrome.help}
          title={titleOf(chrome.help, '?')}
          onClick={help}
        />
      ),
    },
  };
}

/** Names the other language in that language, for a user who cannot read the menus. */
function useLanguageButton(): BarItem | undefined {
  const messages = useMessages();
  const language = useLanguage();
  const setLanguage = useSettings((settings) => settings.setLanguage);
  const other = LANGUAGES.find((candidate) => candidate.language !== language);
  if (other === undefined) return undefined;
  const choose = () => setLanguage(other.language);
  return {
    id: 'language',
    shortenAt: priorityOf('padding'),
    hideAt: priorityOf('language'),
    menuItems: () => [plainItem('otherLanguage', other.name, choose)],
    content: (
      <Button kind="quiet" data-action="language" lang={other.language} title={messages.chrome.language} onClick={choose}>
        {other.name}
      </Button>
    ),
  };
}
