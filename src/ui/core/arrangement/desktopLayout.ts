/** Chooses the desktop's grid and the place of each region, from the window, the activity and what is open. Pure. */
import type { Drawn } from '../views/drawnParts.ts';
import { isViewInColumn, type LessonView, type Subject } from '../views/subject.ts';
import type { DockView, MaximizableRegion, PanelId } from '../views/viewIds.ts';

export interface LayoutInput {
  readonly width: number;
  readonly height: number;
  readonly isPresentationMode: boolean;
  /** A text that is too long for the headline. `task`: of a lesson, a challenge, a question or a recovery. */
  readonly text: 'task' | 'editor' | undefined;
  readonly drawn: Drawn;
  readonly subject: Subject | undefined;
  readonly memberCount: number;
  readonly showsStore: boolean;
  readonly storeNeeds?: LessonView['storeNeeds'];
  /** The panel that was opened last. */
  readonly panel: PanelId | undefined;
  readonly console: 'closed' | 'open' | 'split';
  readonly dockView: DockView | undefined;
  readonly maximized: MaximizableRegion | undefined;
}

export interface DesktopLayout {
  /** A grid of `src/ui/app/layouts/desktop/Desktop.module.css`. */
  readonly grid: 'stage' | 'columns' | 'wideColumn' | 'wideConsole' | 'consoleBelowStage' | 'storeBelowStage' | 'maximized';
  /** The content of the left column. Without one, all text is above the cluster. */
  readonly text: LayoutInput['text'];
  /** The top of the right column. `log` includes the list of changes or the quorum card, and `view` is a dock view that a step speaks of. */
  readonly column: 'log' | 'largeLog' | 'store' | 'largeStore' | 'view' | 'panel' | 'console' | undefined;
  /** In the right column, or in one of their own. */
  readonly panels: 'below' | 'beside' | undefined;
  /** The quick actions have a row of their own, below the headline. */
  readonly isHeadlineStacked: boolean;
  /** The stage has only the room that one member and its clients need. */
  readonly isStageSmall: boolean;
  readonly isLogBelowStage: boolean;
  /** The Store has this height while it stands below the cluster, px. */
  readonly storeHeight: number | undefined;
  readonly isCardFolded: boolean;
  /** The view across the window. */
  readonly dockView: DockView | undefined;
}

type Screen = Pick<LayoutInput, 'width' | 'height' | 'isPresentationMode'>;

/** `canStack`: the window has room for the open console together with a panel or a dock view. */
export function capacityOf({ width, height, isPresentationMode }: Screen): { maxPanels: number; canStack: boolean } {
  return { maxPanels: width >= (isPresentationMode ? 2400 : 1600) ? 2 : 1, canStack: height >= 850 };
}

/** A lower window gives height to the cluster before anything else, px. */
const LOW_HEIGHT = 560;
const LOW_PROJECTOR_HEIGHT = 700;

/** The log of more members leaves the cluster above it too little height. */
export const MAX_MEMBERS_ABOVE_LOG = 3;

/** The width that the text column takes from the headline, px. */
const TEXT_WIDTH = 370;

export function isHeadlineStacked(width: number, height: number): boolean {
  return width < 800 && height >= LOW_HEIGHT;
}

export function chooseLayout(input: LayoutInput): DesktopLayout {
  const { width, isPresentationMode, drawn, subject, showsStore, panel, maximized } = input;
  const isLow = input.height < LOW_HEIGHT;
  const text = width >= (isLow ? 900 : 1000) ? input.text : undefined;
  const { maxPanels, canStack } = capacityOf(input);
  const isViewSubject = isViewInColumn(input.dockView, subject);
  const isConsoleOpen = input.console !== 'closed';
  const isLogAlone = drawn.log === true && !drawn.card && !drawn.prompt && !showsStore;
  const isLogBelowStage = isLogAlone && input.memberCount <= MAX_MEMBERS_ABOVE_LOG;
  const hasLogOrCard = (drawn.log && !isLogBelowStage) || drawn.card;
  const fitsBeside = showsStore ? width >= (text ? 1700 : 1200) : maxPanels > 1 && hasLogOrCard && !text;
  const panels = panel && (fitsBeside ? 'beside' : 'below');
  const isColumnNarrow = (isPresentationMode && !showsStore) || panels === 'beside' || text !== undefined || width < 1200;
  const needsWidth = input.console === 'split' && isColumnNarrow;
  const isSingle = input.memberCount === 1 && text !== 'editor';
  const needsHeight = input.height < (isPresentationMode ? LOW_PROJECTOR_HEIGHT : LOW_HEIGHT) || (!isSingle && width >= 1000);
  const canWiden = text === undefined || (text === 'task' && !isSingle && width >= 1280);
  // Two consoles stay in the column, which gets wider, so that the cluster keeps its height. One member has height to spare.
  const widensColumn = needsWidth && canWiden && needsHeight && panels !== 'beside' && !isViewSubject;
  const isConsoleBelowStage = isSingle && (drawn.prompt || isConsoleOpen) && !needsWidth && input.dockView === undefined;

  function chooseColumn(): DesktopLayout['column'] {
    // The panel takes the place of the log if the two would share too little height.
    const demands = [
      isConsoleBelowStage ? showsStore || isLow : isConsoleOpen,
      input.dockView !== undefined && !isViewSubject,
      panel === subject?.region,
    ].filter(Boolean).length;
    if (panels === 'below' && demands > (canStack ? 1 : 0) && !subject?.needsLog && !maximized) return 'panel';
    if (showsStore) return input.memberCount === 1 && !drawn.clients && !drawn.prompt ? 'largeStore' : 'store';
    if (panel !== undefined) return hasLogOrCard ? 'log' : 'panel';
    if (isViewSubject) return 'view';
    if (hasLogOrCard) return isLogAlone && !isConsoleOpen ? 'largeLog' : 'log';
    return drawn.prompt || isConsoleOpen ? 'console' : undefined;
  }
  const column = maximized === 'stage' ? undefined : chooseColumn();
  const isConsoleLarge = isSingle && column === 'console' && subject?.region === 'console';
  const isStageSmall = isConsoleLarge || (isSingle && column !== undefined && column !== 'largeStore' && column !== 'console');

  const isStoreAlone = column === 'store' && text === 'task' && !(drawn.prompt || isConsoleOpen || panel || input.dockView);
  const storeHeight = isStoreAlone ? storeHeightBelowStage(input) : undefined;

  function chooseGrid(): DesktopLayout['grid'] {
    if (column === undefined && maximized !== 'dock') return 'stage';
    if (maximized !== undefined) return 'maximized';
    if (storeHeight !== undefined) return 'storeBelowStage';
    if (isConsoleLarge) return 'columns';
    if (isConsoleBelowStage && isStageSmall) return 'consoleBelowStage';
    if (widensColumn) return showsStore ? 'columns' : 'wideColumn';
    return needsWidth ? 'wideConsole' : 'columns';
  }
  const grid = chooseGrid();
  const isCardFolded = isConsoleOpen && !canStack && (grid === 'columns' || grid === 'wideColumn');
  const dockView = column === 'view' || (maximized ?? 'dock') !== 'dock' ? undefined : input.dockView;
  const isStacked = isHeadlineStacked(width - (text ? TEXT_WIDTH : 0), input.height);
  return {
    grid,
    text,
    column,
    panels,
    isHeadlineStacked: isStacked,
    isStageSmall: isStageSmall && storeHeight === undefined,
    isLogBelowStage,
    storeHeight,
    isCardFolded,
    dockView,
  };
}

/** The Store has a header, px. Its chart needs room for the ruler, a prefix and a request, and for each line, em. */
const STORE_HEADER = 40;
const CHART_HEIGHT = { fixed: 7.5, line: 1.6 };
/** Below the cluster, the Store takes at most this share of the window's height. */
const MAX_STORE_SHARE = 0.47;
/** A narrower window has no room for the clients beside a low cluster, em. */
const MIN_WIDTH_FOR_STORE_BELOW = 72;
const MAX_MEMBERS_ABOVE_STORE = 5;

/** The Store stands below the cluster if all its lines fit there in the smallest type. It takes more height for a larger type if it may. */
function storeHeightBelowStage({ storeNeeds, width, height, isPresentationMode, memberCount }: LayoutInput): number | undefined {
  if (storeNeeds === undefined || memberCount > MAX_MEMBERS_ABOVE_STORE) return undefined;
  // In a low window, only clients are worth the smaller members.
  if (height < LOW_HEIGHT && !storeNeeds.hasClients) return undefined;
  const heightWith = (font: number) =>
    STORE_HEADER + font * (CHART_HEIGHT.fixed + CHART_HEIGHT.line * Math.max(2, storeNeeds.lines));
  const [smallestFont, limit] = [isPresentationMode ? 16 : 12, MAX_STORE_SHARE * height];
  const fits = heightWith(smallestFont) <= limit && width >= MIN_WIDTH_FOR_STORE_BELOW * smallestFont;
  const font = Math.max(smallestFont, height / (memberCount === 1 ? 26 : 36));
  return fits ? Math.round(Math.min(limit, heightWith(font))) : undefined;
}
