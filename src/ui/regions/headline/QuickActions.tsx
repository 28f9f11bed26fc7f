/** The toolbar of common actions on the cluster (heal, start, crash, cut, split, put), for touch, keyboard and mouse alike. */

import { memo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Messages } from '../../../i18n/index.ts';
import type { Site } from '../../../workers/index.ts';
import { Bar, type BarItem, FullForm, ShortForm } from '../../components/bar/Bar.tsx';
import { ActionBarIcon } from '../../components/Icon.tsx';
import { StableLabel } from '../../components/StableLabel.tsx';
import type { AppActions } from '../../core/actions/appActions.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useFrame, useIsStarting, usePageState, useRunState, useSites, useStageTool } from '../../core/hooks.ts';
import { plainItem } from '../../core/menuItem.ts';
import { isQuickActionOffered } from '../../core/offeredActions.ts';
import type { StageToolState } from '../../core/stores/stageTool.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { type ActionBarItem, actionBarItems, slotOf, undoesFault } from './actionBarItems.ts';
import { FaultsButton } from './FaultsButton.tsx';
import styles from './QuickActions.module.css';

/** The first to move into the menu. A button that undoes a fault stays. */
const HIDING_ORDER: readonly ActionBarItem['type'][] = ['cut', 'split', 'put', 'stop'];

interface QuickActionsProps {
  /** `start` and `end`: the edge at which the bar is anchored. Buttons come and go at the other one. `tiles` are for a finger. */
  readonly form: 'start' | 'end' | 'tiles';
}

export const QuickActions = memo(function QuickActions({ form }: QuickActionsProps) {
  const messages = useMessages();
  const app = useApp();
  const drawn = useDrawn();
  const [site] = useSites();
  // A lesson has a primary button of its own.
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  const isStarting = useIsStarting();
  const atLive = useRunState((state) => state.atLive);
  const mode = useStageTool((tool) => tool.mode);
  const offered = usePageState((page) => page.challengeActions);
  // In Simple, a verdict adds no button that would move another one under the pointer.
  const challenge = useRunState(({ annotations }) => (drawn.panels ? undefined : annotations.challenge));
  const items = useFrame(actionBarItems, sameItems).filter((item) =>
    isQuickActionOffered(item.type, undoesFault(item) ? offered : (offered ?? challenge)),
  );
  const isExtra = (item: ActionBarItem) => undoesFault(item) && slotOf(item) !== 'split';

  function barItemOf(item: ActionBarItem): BarItem {
    const isDisabled = item.type === 'stop' && item.member === 0;
    const [label, shortLabel] = [labelOf(messages, item), shortLabelOf(messages, item)];
    const rank = HIDING_ORDER.indexOf(item.type);
    const choose = () => isDisabled || press(item, app.actions, app.stageTool.getState());
    const disabledReason = isDisabled ? messages.chrome.noLeader : undefined;
    return {
      id: slotOf(item),
      className: styles.tile,
      shortenAt: 0,
      hideAt: rank < 0 ? undefined : 1 + rank,
      menuItems: () => [{ ...plainItem(item.type, label, choose), disabledReason }],
      content: (
        <button
          type="button"
          className={styles.button}
          data-cluster-action={item.type}
          data-member={item.type === 'stop' || item.type === 'start' ? item.member : undefined}
          data-undoes-fault={undoesFault(item)}
          data-primary={(undoesFault(item) && !isInLesson) || undefined}
          data-tone={item.type === 'put' || undoesFault(item) ? 'neutral' : 'fault'}
          aria-pressed={item.type === 'cut' ? mode === 'cut' : undefined}
          aria-disabled={isDisabled}
          title={disabledReason ?? titleOf(messages, item, site)}
          onClick={choose}
        >
          <ActionBarIcon name={item.type} />
          {form === 'tiles' ? (
            <span>{shortLabel}</span>
          ) : (
            <>
              <FullForm>
                <StableLabel among={slotLabelsOf(messages, item)}>
                  {item.type === 'stop' && item.named ? shortLabel : label}
                </StableLabel>
              </FullForm>
              <ShortForm>{shortLabel}</ShortForm>
            </>
          )}
        </button>
      ),
    };
  }

  // The bar keeps its height while the cluster starts.
  if (isStarting) return <div className={styles.bar} data-form={form} />;
  const hasFaults = drawn.panels && isQuickActionOffered('faults', offered);
  const fixed = [
    ...items.filter((item) => !isExtra(item)).map(barItemOf),
    hasFaults && { id: 'faults', className: styles.tile, content: <FaultsButton /> },
  ];
  const extras = items.filter(isExtra).map(barItemOf);
  return (
    <Bar
      className={styles.bar}
      role="toolbar"
      aria-label={messages.chrome.quickActions}
      data-form={form}
      data-past={!atLive}
      menuName="moreActions"
      menuSubject={messages.chrome.quickActions}
      items={form === 'end' ? [...extras, ...fixed] : [...fixed, ...extras]}
    />
  );
});

export function press(item: ActionBarItem, actions: AppActions, modes: StageToolState): void {
  switch (item.type) {
    case 'heal':
      modes.leave();
      actions.healAll();
      return;
    case 'start':
      modes.leave();
      actions.start(item.member);
      return;
    case 'stop':
      modes.leave();
      actions.stop(item.member);
      return;
    case 'put':
      modes.leave();
      actions.putNext();
      return;
    case 'cut':
      if (modes.mode === 'cut') modes.leave();
      else modes.enter('cut');
      return;
    case 'split':
      modes.leave();
      actions.partition();
  }
}

export function labelOf({ chrome }: Messages, item: ActionBarItem): string {
  switch (item.type) {
    case 'heal':
      return chrome.heal[item.what];
    case 'start':
      return chrome.start(item.name);
    case 'stop':
      return item.named ? chrome.crashNamedLeader(item.name) : chrome.crashLeader;
    case 'cut':
      return chrome.cutLink;
    case 'split':
      return chrome.partition;
    case 'put':
      return chrome.putKey;
  }
}

/** The labels that decide the width of an item's button. */
function slotLabelsOf(messages: Messages, item: ActionBarItem): readonly string[] {
  const { chrome } = messages;
  if (slotOf(item) === 'split') return [chrome.partition, chrome.heal.split];
  if (item.type === 'heal') return [chrome.heal.link, chrome.heal.links];
  return [item.type === 'stop' ? chrome.crashLeader : labelOf(messages, item)];
}

function shortLabelOf({ chrome }: Messages, item: ActionBarItem): string {
  switch (item.type) {
    case 'heal':
      return chrome.healShort;
    case 'start':
      return chrome.start(item.name);
    case 'stop':
      return item.member === 0 ? chrome.crashShort : chrome.stop(item.name);
    case 'cut':
      return chrome.cutShort;
    case 'split':
      return chrome.partition;
    case 'put':
      return chrome.putShort;
  }
}

function titleOf({ chrome }: Messages, item: ActionBarItem, site: Site | undefined): string {
  switch (item.type) {
    case 'heal':
      return chrome.healTitle;
    case 'start':
      return chrome.startTitle;
    case 'stop':
      return chrome.crashTitle;
    case 'cut':
      return chrome.cutTitle;
    case 'split':
      return chrome.partitionTitle(site?.kind);
    case 'put':
      return chrome.putTitle;
  }
}

function sameItems(a: readonly ActionBarItem[], b: readonly ActionBarItem[]): boolean {
  return a.length === b.length && a.every((item, i) => shallow<ActionBarItem | undefined>(item, b[i]));
}
