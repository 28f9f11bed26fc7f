/** The bars at the bottom of the phone layout: playback controls and the tab bar. */

import { type KeyboardEvent, useRef } from 'react';
import type { Messages } from '../../../i18n/index.ts';
import { Bar, spacer } from '../../components/bar/Bar.tsx';
import { RegionHeading } from '../../components/outline/RegionHeading.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useArrangement, useRunState } from '../../core/hooks.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import type { PhoneTab } from '../../core/views/viewIds.ts';
import { InvariantIndicator } from '../panels/InvariantIndicator.tsx';
import { OutlineIcon } from '../panels/shared/OutlineIcon.tsx';
import { usePlaybackItems } from '../topbar/usePlaybackItems.tsx';
import { useViewSwitch } from '../topbar/useViewSwitch.tsx';
import styles from './PhoneBars.module.css';

const TABS: readonly { readonly tab: PhoneTab; readonly icon?: string }[] = [
  {
    tab: 'stage',
    icon: 'M7.6 4.5a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0 M2 14.5a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0 M13 14.5a2.6 2.6 0 1 0 5.2 0a2.6 2.6 0 1 0 -5.2 0',
  },
  { tab: 'log', icon: 'M2.5 4h4v4h-4z M8.5 4h4v4h-4z M14.5 4h3v4h-3z M2.5 12h4v4h-4z M8.5 12h4v4h-4z' },
  { tab: 'time', icon: 'M2 5h16M2 15h16M5 5l4 10M11 5l4 10' },
  { tab: 'store', icon: 'M2.5 4h6v4h-6z M10.5 4h7v4h-7z M6.5 12h11v4h-11z' },
  { tab: 'inspect', icon: 'M3 5h14M3 10h14M3 15h9' },
  { tab: 'invariants' },
];

export function PlaybackBar() {
  const { chrome } = useMessages();
  const drawn = useDrawn();
  const atLive = useRunState((state) => state.atLive);
  const { again, buttons, speed, live } = usePlaybackItems(true);
  const viewSwitch = useViewSwitch();
  const hasPlay = drawn.play || !drawn.quickActions;
  return (
    <section className={styles.playback} data-region="transport" aria-label={chrome.playback}>
      <RegionHeading region="playback" />
      <Bar
        className={styles.items}
        menuName="morePlayback"
        menuSubject={chrome.playback}
        items={[hasPlay && buttons, hasPlay && again, drawn.timeline && speed, spacer('end'), !atLive && live, viewSwitch]}
      />
    </section>
  );
}

export function PhoneTabBar() {
  const messages = useMessages();
  const current = useArrangement((shown) => shown.phoneTab);
  const { arrangement } = useApp();
  const setTab = (phoneTab: PhoneTab) => arrangement.dispatch({ type: 'set', phoneTab });
  const isSimple = useArrangement(({ isStop, drawn }) => !isStop && !drawn.panels);
  const tabs = TABS.filter(({ tab }) => !isSimple || [current, 'stage', 'log', 'store'].includes(tab));
  const list = useRef<HTMLDivElement>(null);

  function onKeyDown(event: KeyboardEvent): void {
    const step = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const at = tabs.findIndex(({ tab }) => tab === current);
    const next = tabs[(at + step + tabs.length) % tabs.length]?.tab ?? current;
    setTab(next);
    list.current?.querySelector<HTMLElement>(`[data-tab="${next}"]`)?.focus();
  }

  return (
    <nav aria-label={messages.chrome.tabsLabel}>
      <div
        className={styles.tabs}
        role="tablist"
        aria-label={messages.chrome.tabsLabel}
        ref={list}
        onKeyDown={onKeyDown}
        tabIndex={-1}
      >
        {tabs.map(({ tab, icon }) => (
          <button
            key={tab}
            type="button"
            role="tab"
            id={`tab-${tab}`}
            className={styles.tab}
            data-tab={tab}
            aria-selected={tab === current}
            aria-controls="tab-panel"
            tabIndex={tab === current ? 0 : -1}
            onClick={() => setTab(tab)}
          >
            {icon === undefined ? <InvariantIndicator /> : <OutlineIcon path={icon} />}
            {tab !== 'invariants' && tabName(messages, tab)}
          </button>
        ))}
      </div>
    </nav>
  );
}

function tabName(messages: Messages, tab: Exclude<PhoneTab, 'invariants'>): string {
  if (tab === 'store') return messages.workbench.store;
  return tab === 'inspect' ? messages.panels.inspect : messages.chrome.tabs[tab];
}
