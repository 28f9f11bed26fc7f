/** The toolbar of common actions on the cluster (heal, start, crash, cut, split, put), for touch, keyboard and mouse alike. */

import { memo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { formatAction, type Messages } from '../../../i18n/index.ts';
import { describeAction, isDrawnAtOnce } from '../../../view/index.ts';
import type { Site } from '../../../workers/index.ts';
import { ActionBarIcon } from '../../components/Icon.tsx';
import type { AppActions } from '../../core/actions/appActions.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { PHONE, useFrame, useMedia, usePageState, useRunState, useSites, useStageTool } from '../../core/hooks.ts';
import { isQuickActionOffered } from '../../core/offeredActions.ts';
import type { StageToolState } from '../../core/stores/stageTool.ts';
import { usePageFlag } from '../../core/usePageFlag.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { type ActionBarItem, actionBarItems, slotOf, undoesFault } from './actionBarItems.ts';
import { FaultsButton } from './FaultsButton.tsx';
import styles from './Headline.module.css';

/** Memoized, because the headline around it renders with every change of its sentence. */
export const ActionBar = memo(function ActionBar() {
  const messages = useMessages();
  const app = useApp();
  const drawn = useDrawn();
  const [site] = useSites();
  const brief = useMedia(PHONE);
  const atLive = useRunState((state) => state.atLive);
  const mode = useStageTool((tool) => tool.mode);
  const offered = usePageState((page) => page.challengeActions);
  // In Simple, a verdict adds no button that would move another one under the pointer.
  const challenge = useRunState(({ annotations }) => (drawn.panels ? undefined : annotations.challenge));
  const items = useFrame(actionBarItems, sameItems).filter((item) =>
    isQuickActionOffered(item.type, undoesFault(item) ? offered : (offered ?? challenge)),
  );
  const isExtra = (item: ActionBarItem) => undoesFault(item) && slotOf(item) !== 'split';

  function renderButton(item: ActionBarItem) {
    const isDisabled = item.type === 'stop' && item.member === 0;
    const label = brief || (item.type === 'stop' && item.named) ? shortLabelOf(messages, item) : labelOf(messages, item);
    return (
      <button
        key={slotOf(item)}
        type="button"
        className={styles.actionButton}
        data-cluster-action={item.type}
        data-member={item.type === 'stop' || item.type === 'start' ? item.member : undefined}
        data-undoes-fault={undoesFault(item)}
        data-is-extra={isExtra(item)}
        data-tone={item.type === 'put' || undoesFault(item) ? 'neutral' : 'fault'}
        aria-pressed={item.type === 'cut' ? mode === 'cut' : undefined}
        aria-disabled={isDisabled}
        title={isDisabled ? messages.chrome.noLeader : titleOf(messages, item, site)}
        onClick={() => {
          if (!isDisabled) press(item, app.actions, app.stageTool.getState());
        }}
      >
        <ActionBarIcon name={item.type} />
        <span className={styles.label} data-labels={slotLabelsOf(messages, item).join('\n')}>
          <span>{label}</span>
        </span>
      </button>
    );
  }

  return (
    <div className={styles.actionBar} role="toolbar" aria-label={messages.chrome.quickActions} data-past={!atLive}>
      {items.filter((item) => !isExtra(item)).map(renderButton)}
      {drawn.panels && isQuickActionOffered('faults', offered) && <FaultsButton />}
      {items.filter(isExtra).map(renderButton)}
      {atLive ? <PendingActions /> : drawn.timeline && <BranchButton />}
    </div>
  );
});

/** Shown while the playhead is in the past: starts a new branch there, without an action. */
function BranchButton() {
  const messages = useMessages().persistence;
  const { branches } = useApp();
  usePageFlag('branch-button');
  return (
    <button
      type="button"
      className={styles.branchButton}
      data-action="goOn"
      title={messages.branchHereTitle}
      onClick={() =>
        void branches
          .getState()
          .loadManager()
          .then((manager) => manager?.startBranch())
      }
    >
      {messages.branchHere}
    </button>
  );
}

/** Names the actions that wait for Play, and are not drawn until then. */
function PendingActions() {
  const messages = useMessages();
  const waiting = useRunState((state) => state.waiting.filter((action) => !isDrawnAtOnce(action)), shallow);
  const names = useFrame((frame) => frame.members.map((member) => member.name), shallow);
  const { chrome } = messages;
  const [first] = waiting;
  usePageFlag('pending-action', first !== undefined);
  if (first === undefined) return undefined;
  const name = (member: number) => names[member - 1] ?? `n${member}`;
  const description = describeAction(first);
  const unlabelled = first.type === 'cancel' ? chrome.waitCancel : chrome.waitCall;
  const action = description === undefined ? unlabelled : formatAction(messages, description, name).pending;
  const text = chrome.waitFor(action, waiting.length - 1);
  return (
    <span className={styles.waiting} data-waiting={waiting.length} role="status" title={`${chrome.waiting} ${text}`}>
      <span>{chrome.waiting}</span> <span>{text}</span>
    </span>
  );
}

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
