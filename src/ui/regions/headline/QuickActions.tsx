/**
 * The toolbar of common actions on the cluster. Only its width decides the places and labels of its buttons. The follow-ups, which
 * come and go, have a bar of their own in a reserved room, whose width does not depend on them.
 */

import { memo, type ReactNode } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import type { Messages } from '../../../i18n/index.ts';
import type { Site } from '../../../workers/index.ts';
import { Button } from '../../components/Button.tsx';
import { Bar, type BarItem, FullForm, ShortForm } from '../../components/bar/Bar.tsx';
import { ActionBarIcon, Icon } from '../../components/Icon.tsx';
import { StableLabel } from '../../components/StableLabel.tsx';
import { isQuickActionOffered } from '../../core/actions/offeredActions.ts';
import { pendingWriteOf, sendEntry } from '../../core/actions/sendEntry.ts';
import { type AppServices, useApp, useMessages } from '../../core/appContext.tsx';
import { useActivity, useFrame, useIsStarting, usePageState, useRunState, useSites, useStageTool } from '../../core/hooks.ts';
import { plainItem } from '../../core/menuItem.ts';
import { useDrawn } from '../../core/views/drawnContext.ts';
import { type ActionBarItem, actionBarItems, placeActions, undoesFault } from './actionBarItems.ts';
import { FaultsButton } from './FaultsButton.tsx';
import styles from './QuickActions.module.css';

/** The steps by which the bar makes room: it shortens these buttons, and then moves those into its menu. */
const SHORTENING_ORDER = ['undo', 'split', 'put', 'cut', 'faults', 'stop'];
const HIDING_ORDER = ['cut', 'split', 'stop', 'put'];

interface QuickActionsProps {
  /**
   * `start` and `end`: the edge at which the bar is anchored. The follow-ups are at the other one. `belowStage` is anchored at the
   * start, and ends with Undo. `tiles` is the same for a finger. `twoRows` has the follow-ups and Undo in a second row.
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
  const { permanent, starts, other } = placeActions(items);
  const reasonOf = ({ obstacle }: ActionBarItem) => obstacle && messages.chrome[obstacle];
  const choose = (item: ActionBarItem) => item.obstacle === undefined && press(item, app);

  function buttonOf(item: ActionBarItem, content: ReactNode): ReactNode {
    const [label, title] = textsOf(messages, item, site);
    return (
      <button
        type="button"
        className={styles.button}
        data-cluster-action={item.type}
        data-member={'member' in item ? item.member : undefined}
        data-undoes-fault={undoesFault(item)}
        data-primary={(undoesFault(item) && !isInLesson && !isInChallenge) || undefined}
        data-tone={['stop', 'cut', 'split'].includes(item.type) ? 'fault' : 'neutral'}
        aria-label={label}
        aria-pressed={item.type === 'cut' ? mode === 'cut' : undefined}
        aria-disabled={item.obstacle !== undefined}
        title={reasonOf(item) ?? title}
        onClick={() => choose(item)}
      >
        <ActionBarIcon name={item.type === 'startAll' ? 'start' : item.type} />
        {content}
      </button>
    );
  }

  function permanentItemOf(item: ActionBarItem): BarItem {
    const id = item.type === 'heal' ? 'split' : item.type;
    const { chrome } = messages;
    const [label, , shortLabel = label] = textsOf(messages, item);
    const full = id === 'split' ? <StableLabel among={[chrome.partition, chrome.heal.split]}>{label}</StableLabel> : label;
    const shortLabels = id === 'split' ? [chrome.partition, chrome.healShort] : [shortLabel];
    const short = <StableLabel among={shortLabels}>{shortLabel}</StableLabel>;
    const forms = (
      <>
        <FullForm>{full}</FullForm>
        <ShortForm among={shortLabels}>{shortLabel}</ShortForm>
      </>
    );
    return {
      id,
      shortenAt: SHORTENING_ORDER.indexOf(id),
      hideAt: SHORTENING_ORDER.length + HIDING_ORDER.indexOf(id),
      menuItems: () => [{ ...plainItem(item.type, label, () => choose(item)), disabledReason: reasonOf(item) }],
      content: buttonOf(item, form === 'tiles' ? short : forms),
    };
  }

  /** A follow-up that has no room is left out, because the stage's menus and the Faults popup have the same actions. */
  function followUpOf(item: ActionBarItem, hideAt?: number): BarItem {
    const [label, , shortLabel = label] = textsOf(messages, item);
    const content = (
      <span className={styles.followUpLabel} data-short={shortLabel}>
        <span>{label}</span>
      </span>
    );
    return { id: item.type, hideAt, content: buttonOf(item, content) };
  }

  // The bar keeps its height while the cluster starts.
  if (isStarting) return <div className={styles.bar} data-form={form} />;
  const hasFaults = drawn.panels && isQuickActionOffered('faults', offered);
  const faults = { id: 'faults', shortenAt: SHORTENING_ORDER.indexOf('faults'), content: <FaultsButton /> };
  const fixed = [...permanent.map(permanentItemOf), hasFaults && faults];
  const gap = { id: 'gap', className: styles.gap, content: <span /> };
  const followUpItems = [...starts.map((item, index) => followUpOf(item, -index)), gap, other && followUpOf(other)];
  const followUps = {
    id: 'followUps',
    className: styles.followUps,
    content: <Bar className={styles.followUpBar} menuName="moreFollowUps" items={followUpItems} />,
  };
  const undoButton = <UndoButton isTile={form === 'tiles'} />;
  const undo = { id: 'undo', shortenAt: SHORTENING_ORDER.indexOf('undo'), className: styles.undo, content: undoButton };
  return (
    <div className={styles.toolbar} role="toolbar" aria-label={messages.chrome.quickActions} data-past={!atLive}>
      {rowsOf(form, fixed, followUps, undo).map((row, index) => (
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

function rowsOf(form: QuickActionsProps['form'], fixed: Row, followUps: BarItem, undo: BarItem): readonly Row[] {
  switch (form) {
    case 'start':
      return [[...fixed, followUps]];
    case 'end':
      return [[followUps, ...fixed]];
    case 'tiles':
    case 'belowStage':
      return [[...fixed, followUps, undo]];
    case 'twoRows':
      return [fixed, [followUps, undo]];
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
      return [chrome.startAll, chrome.startTitle, chrome.startAllShort];
    case 'resume':
      return [stage.resume(item.name), chrome.resumeTitle, chrome.resumeShort];
    case 'stop':
      return [chrome.crashLeader, chrome.crashTitle, chrome.crashShort];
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

function sameItems(a: readonly ActionBarItem[], b: readonly ActionBarItem[]): boolean {
  return a.length === b.length && a.every((item, i) => shallow<ActionBarItem | undefined>(item, b[i]));
}
