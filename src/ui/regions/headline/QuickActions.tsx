/** The toolbar of common actions on the cluster (heal, start, crash, cut, split, put), for touch, keyboard and mouse alike. */

import { memo } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Messages } from '../../../i18n/index.ts';
import type { Site } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { Bar, type BarItem, FullForm, ShortForm } from '../../components/bar/Bar.tsx';
import { ActionBarIcon, Icon } from '../../components/Icon.tsx';
import { StableLabel } from '../../components/StableLabel.tsx';
import { pendingWriteOf, sendEntry } from '../../core/actions/sendEntry.ts';
import { type AppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useFrame, useIsStarting, usePageState, useRunState, useSites, useStageTool } from '../../core/hooks.ts';
import { plainItem } from '../../core/menuItem.ts';
import { isQuickActionOffered } from '../../core/offeredActions.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { type ActionBarItem, actionBarItems, slotOf, undoesFault } from './actionBarItems.ts';
import { FaultsButton } from './FaultsButton.tsx';
import styles from './QuickActions.module.css';

/** The first to move into the menu. Heal and Start stay. */
const HIDING_ORDER: readonly ActionBarItem['type'][] = ['cut', 'split', 'stop', 'put', 'resume', 'startAll'];

interface QuickActionsProps {
  /**
   * `start` and `end`: the edge at which the bar is anchored. Buttons come and go at the other one. `belowStage` is
   * anchored at the start, and ends with Undo. `tiles` is the same for a finger. `twoRows` has Undo and the buttons that come and
   * go in a second row.
   */
  readonly form: 'start' | 'end' | 'tiles' | 'belowStage' | 'twoRows';
}

export const QuickActions = memo(function QuickActions({ form }: QuickActionsProps) {
  const messages = useMessages();
  const app = useApp();
  const drawn = useDrawn();
  const [site] = useSites();
  // A lesson has a primary button of its own.
  const isInLesson = useActivity(({ type }) => type === 'lesson');
  // In a challenge, undoing a fault may ruin the attempt.
  const isInChallenge = useRunState(({ annotations }) => annotations.challenge !== undefined);
  const isStarting = useIsStarting();
  const atLive = useRunState((state) => state.atLive);
  const mode = useStageTool((tool) => tool.mode);
  const offered = usePageState((page) => page.challengeActions);
  // In Simple, a verdict adds no button that would move another one under the pointer.
  const challenge = useRunState(({ annotations }) => (drawn.panels ? undefined : annotations.challenge));
  const hasPendingWrite = useRunState(({ waiting, playing }) => !playing && pendingWriteOf(waiting) !== undefined) && atLive;
  const items = useFrame((frame) => actionBarItems(frame, hasPendingWrite && !isInLesson), sameItems).filter((item) =>
    isQuickActionOffered(item.type, undoesFault(item) ? offered : (offered ?? challenge)),
  );
  const isExtra = (item: ActionBarItem) => item.type === 'send' || (undoesFault(item) && slotOf(item) !== 'split');

  function barItemOf(item: ActionBarItem, index: number): BarItem {
    const isDisabled = item.type === 'stop' && item.member === 0;
    const [label, title, shortLabel = label] = textsOf(messages, item, site);
    const rank = HIDING_ORDER.indexOf(item.type);
    const choose = () => isDisabled || press(item, app);
    const disabledReason = isDisabled ? messages.chrome.noLeader : undefined;
    return {
      id: slotOf(item),
      className: ['stop', 'split'].includes(slotOf(item)) ? styles.wideTile : styles.tile,
      // A shorter label moves the buttons after it, so the last ones give way first.
      shortenAt: form === 'end' ? 0 : -index,
      hideAt: rank < 0 ? undefined : 1 + rank,
      menuItems: () => [{ ...plainItem(item.type, label, choose), disabledReason }],
      content: (
        <button
          type="button"
          className={styles.button}
          data-cluster-action={item.type}
          data-member={'member' in item ? item.member : undefined}
          data-undoes-fault={undoesFault(item)}
          data-primary={(undoesFault(item) && !isInLesson && !isInChallenge) || undefined}
          data-tone={['stop', 'cut', 'split'].includes(item.type) ? 'fault' : 'neutral'}
          aria-pressed={item.type === 'cut' ? mode === 'cut' : undefined}
          aria-disabled={isDisabled}
          title={disabledReason ?? title}
          onClick={choose}
        >
          <ActionBarIcon name={item.type === 'startAll' ? 'start' : item.type} />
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
    hasFaults && { id: 'faults', shortenAt: -items.length, className: styles.tile, content: <FaultsButton /> },
  ];
  const extras = items.filter(isExtra).map(barItemOf);
  const undo = { id: 'undo', shortenAt: -items.length, className: styles.undo, content: <UndoButton isTile={form === 'tiles'} /> };
  return (
    <div className={styles.toolbar} role="toolbar" aria-label={messages.chrome.quickActions} data-past={!atLive}>
      {rowsOf(form, fixed, extras, undo).map((row, index) => (
        <Bar
          // biome-ignore lint/suspicious/noArrayIndexKey: a row has no other identity
          key={index}
          className={styles.bar}
          data-form={form}
          menuName="moreActions"
          menuSubject={messages.chrome.quickActions}
          items={row}
        />
      ))}
    </div>
  );
});

type Row = readonly (BarItem | false | undefined)[];

function rowsOf(form: QuickActionsProps['form'], fixed: Row, extras: Row, undo: BarItem): readonly Row[] {
  switch (form) {
    case 'start':
      return [[...fixed, ...extras]];
    case 'end':
      return [[...extras.toReversed(), ...fixed]];
    case 'tiles':
    case 'belowStage':
      return [[...fixed, ...extras, undo]];
    case 'twoRows':
      return [fixed, [...extras, undo]];
  }
}

const UndoButton = memo(function UndoButton({ isTile }: { readonly isTile: boolean }) {
  const { undo } = useMessages().chrome;
  const { actions } = useApp();
  return (
    <Button kind="quiet" data-action="undoLast" aria-label={undo} title={`${undo} (Ctrl+Z)`} onClick={actions.undo}>
      <Icon name="undo" />
      {isTile ? undo : <FullForm>{undo}</FullForm>}
    </Button>
  );
});

export function press(item: ActionBarItem, { actions, stageTool, runs }: AppServices): void {
  const { mode, enter } = stageTool.getState();
  enter(item.type === 'cut' && mode !== 'cut' ? 'cut' : 'none');
  if ('member' in item) actions[item.type](item.member);
  else if (item.type === 'send') void sendEntry(runs.getState().run);
  else if (item.type !== 'cut') actions[ACTIONS[item.type]]();
}

const ACTIONS = { heal: 'healAll', startAll: 'startAll', put: 'putNext', split: 'partition' } as const;

export function textsOf(
  { chrome, stage }: Messages,
  item: ActionBarItem,
  site?: Site,
): readonly [label: string, title: string, short?: string] {
  switch (item.type) {
    case 'heal':
      return [chrome.heal[item.what], chrome.healTitle, chrome.healShort];
    case 'start':
      return [chrome.start(item.name), chrome.startTitle];
    case 'startAll':
      return [chrome.startAll, chrome.startTitle];
    case 'resume':
      return [stage.resume(item.name), chrome.resumeTitle, chrome.resumeShort];
    case 'stop': {
      const short = item.member === 0 ? chrome.crashShort : chrome.stop(item.name);
      return [item.named ? chrome.crashNamedLeader(item.name) : chrome.crashLeader, chrome.crashTitle, short];
    }
    case 'cut':
      return [chrome.cutLink, chrome.cutTitle, chrome.cutShort];
    case 'split':
      return [chrome.partition, chrome.partitionTitle(site?.kind)];
    case 'put':
      return [chrome.putKey, chrome.putTitle, chrome.putShort];
    case 'send':
      return [chrome.sendEntry, chrome.sendEntryTitle];
  }
}

/** The labels that decide the width of an item's button. */
function slotLabelsOf(messages: Messages, item: ActionBarItem): readonly string[] {
  const { chrome } = messages;
  if (slotOf(item) === 'split') return [chrome.partition, chrome.heal.split];
  if (item.type === 'heal') return [chrome.heal.link, chrome.heal.links];
  return [item.type === 'stop' ? chrome.crashLeader : textsOf(messages, item)[0]];
}

function sameItems(a: readonly ActionBarItem[], b: readonly ActionBarItem[]): boolean {
  return a.length === b.length && a.every((item, i) => shallow<ActionBarItem | undefined>(item, b[i]));
}
