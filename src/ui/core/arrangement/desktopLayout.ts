/** Chooses the desktop's grid and the place of each region, from the window, the activity and what is open. Pure. */
import type { Drawn } from '../views/drawnParts.ts';
import type { LessonView, Subject } from '../views/subject.ts';
import type { MaximizableRegion, PanelId, ViewId } from '../views/viewIds.ts';

export interface LayoutInput {
  readonly width: number;
  readonly height: number;
  readonly isPresentationMode: boolean;
  /** An exported image has no console. */
  readonly isImage?: boolean;
  /** A text that is too long for the headline. `task`: of a lesson, a challenge, a question or a recovery. */
  readonly text: 'task' | 'editor' | undefined;
  readonly drawn: Drawn;
  readonly subject: Subject | undefined;
  readonly memberCount: number;
  readonly view: ViewId;
  readonly storeNeeds?: LessonView['storeNeeds'];
  /** The panel that was opened last. */
  readonly panel: PanelId | undefined;
  /** The selected item is a question. */
  readonly hasQuestion?: boolean;
  readonly isConsoleOpen: boolean;
  /** The list of changes stands below the log, and is not withheld. */
  readonly hasTextBelowLog?: boolean;
  readonly maximized: MaximizableRegion | undefined;
}

export interface DesktopLayout {
  /** A grid of `src/ui/app/layouts/desktop/Desktop.module.css`. Only a stop has a view below the stage. */
  readonly grid: 'stage' | 'columns' | 'storeBelowStage' | 'timelineBelowStage' | 'maximized';
  /** The content of a column left of the cluster. Without one, all text is above the cluster. */
  readonly text: LayoutInput['text'];
  /** The top of the right column. `log` includes the list of changes. */
  readonly column: ViewId | 'largeLog' | 'largeStore' | 'panel' | 'console' | undefined;
  /** The open panels stand below the view, in its place, or in a column of their own. */
  readonly panels: 'below' | 'instead' | 'beside' | undefined;
  /** The inspector would take the view's place. */
  readonly isLowForPanel: boolean;
  /** An answer is open, and would take the place of any view but the log. */
  readonly isLowForAnswer: boolean;
  /** The answer below the log is as high as its content, and the console gets what is left. */
  readonly fitsAnswer: boolean;
  /** Beside a task, the cluster lacks width more than height, so its quick actions take two rows. */
  readonly hasTwoActionRows: boolean;
  readonly isLogBelowStage: boolean;
  /** The log in the column takes the largest type that its width allows. */
  readonly isLogEnlarged: boolean;
  /** The Store has this height while it stands below the cluster, px. */
  readonly storeHeight: number | undefined;
  /** The number of keys for which the table of data gets room. With 0, it shows only below a maximized log. */
  readonly dataRows: number;
  /** The legend has room between the log and that table. */
  readonly hasLegendAboveData: boolean;
}

export function isStoreColumn(column: DesktopLayout['column']): boolean {
  return column === 'store' || column === 'largeStore';
}

/** The heights of a low and of a tall window, px. */
const LOW_HEIGHT = 560;
export const TALL_HEIGHT = 850;
/** From this height, the legend fits above the table of data, px. */
const LEGEND_HEIGHT = 720;
/** From this height of the window, the inspector fits below every view, px. */
const INSPECTOR_HEIGHT = 800;
/** From this height, an answer fits below the log, px. */
const ANSWER_HEIGHT = 600;

/** The log of more members leaves the cluster above it too little height. */
export const MAX_MEMBERS_ABOVE_LOG = 3;

/** Whether the window has room for a third column, which holds up to two panels. */
export function hasPanelColumn({
  width,
  isPresentationMode,
  text,
}: Pick<LayoutInput, 'width' | 'isPresentationMode' | 'text'>): boolean {
  return text === undefined && width >= (isPresentationMode ? 2400 : 1500);
}

/** The height of the lowest window in which this panel stands below the view, px. The inspector's content must not scroll. */
function minHeightBelowView({ isPresentationMode, view, hasQuestion }: LayoutInput, panel: PanelId | undefined): number {
  const isAnswer = panel === 'inspector' && hasQuestion === true;
  // Every view but the log takes half of the column.
  if (isAnswer) return view === 'log' ? ANSWER_HEIGHT : INSPECTOR_HEIGHT;
  if (panel === 'inspector' && isPresentationMode) return INSPECTOR_HEIGHT;
  return isPresentationMode ? 680 : 600;
}

/** An answer that would cover the chosen view has the log above it instead, if that fits. */
export function viewAboveAnswer(input: LayoutInput): ViewId {
  if (input.view === 'log' || !input.drawn.log || input.panel !== 'inspector' || !input.hasQuestion) return input.view;
  const isBelow = (view: ViewId) => chooseLayout({ ...input, view }).panels === 'below';
  return !isBelow(input.view) && isBelow('log') ? 'log' : input.view;
}

export function chooseLayout(input: LayoutInput): DesktopLayout {
  const { width, height, drawn, subject, view, panel, maximized } = input;
  const text = width >= (height < LOW_HEIGHT ? 900 : 1000) ? input.text : undefined;
  const hasConsole = drawn.prompt || input.isConsoleOpen;
  const isLogAlone = drawn.log === true && !drawn.card && !drawn.prompt && view !== 'store';
  const isLogBelowStage = isLogAlone && input.memberCount <= MAX_MEMBERS_ABOVE_LOG;
  const hasView = view !== 'log' || (drawn.log && !isLogBelowStage) || drawn.card;
  const isLowBelow = (above: LayoutInput['view']) =>
    !hasPanelColumn(input) && height < minHeightBelowView({ ...input, view: above }, 'inspector');
  const isLowForPanel = isLowBelow(view);
  const hasAnswer = panel === 'inspector' && input.hasQuestion === true;
  // The Store stands for every view but the log.
  const isLowForAnswer = hasAnswer && isLowBelow('store');

  function placePanels(): DesktopLayout['panels'] {
    if (!hasView) return 'instead';
    if (hasPanelColumn(input)) return 'beside';
    if (subject?.needsLog || height >= TALL_HEIGHT) return 'below';
    // The server log does not refer to the view, and a subject gets all the room.
    return height < minHeightBelowView(input, panel) || panel === 'memberLog' || panel === subject?.region ? 'instead' : 'below';
  }
  const panels = panel && placePanels();

  function chooseColumn(): DesktopLayout['column'] {
    if (maximized === 'stage') return undefined;
    if (panels === 'instead') return 'panel';
    if (!hasView) return hasConsole && !input.isImage ? 'console' : undefined;
    if (view === 'store' && input.memberCount === 1 && !drawn.clients && !drawn.prompt) return 'largeStore';
    return view === 'log' && isLogAlone && !hasConsole && !panel ? 'largeLog' : view;
  }
  const column = chooseColumn();
  const isViewAlone = !hasConsole && !panel;
  const storeHeight = column === 'store' && text === 'task' && isViewAlone ? storeHeightBelowStage(input) : undefined;

  function chooseGrid(): DesktopLayout['grid'] {
    if (column === undefined) return 'stage';
    if (maximized !== undefined) return 'maximized';
    if (storeHeight !== undefined) return 'storeBelowStage';
    return column === 'timeline' && isViewAlone ? 'timelineBelowStage' : 'columns';
  }
  const hasTwoActionRows = text !== undefined && height >= LOW_HEIGHT;
  return {
    grid: chooseGrid(),
    text,
    column,
    panels,
    isLowForPanel,
    isLowForAnswer,
    fitsAnswer: hasAnswer && input.isPresentationMode && column === 'log' && panels === 'below' && maximized === undefined,
    hasTwoActionRows,
    isLogBelowStage,
    isLogEnlarged:
      column === 'largeLog' || (column === 'log' && text === 'task' && wantsLargeLog(input) && hasRoomForLargeLog(input)),
    storeHeight,
    dataRows: dataRowsOf(input),
    hasLegendAboveData: height >= LEGEND_HEIGHT && !input.isPresentationMode,
  };
}

/** A task's log is large if the text speaks of it, or if nothing below it has a use for the height. */
function wantsLargeLog({ subject, panel, hasTextBelowLog }: LayoutInput): boolean {
  return panel === undefined && (subject?.region === 'log' || !hasTextBelowLog);
}

/** The lowest window in which the large log of five members fits above the list and the console; px. */
const LARGE_LOG_HEIGHTS = { least: 720, leastInPresentation: 820, perMember: 45 };

function hasRoomForLargeLog({ height, isPresentationMode, memberCount }: LayoutInput): boolean {
  const { least, leastInPresentation, perMember } = LARGE_LOG_HEIGHTS;
  const needed = (isPresentationMode ? leastInPresentation : least) + Math.max(0, memberCount - 5) * perMember;
  return height >= needed;
}

/** The lowest window in which five members have a table of two keys, and the height that each further key or member needs; px. */
const DATA_HEIGHTS = { least: 540, leastInPresentation: 610, perKey: 105, perMember: 26 };
const MAX_DATA_ROWS = 12;

function dataRowsOf({ height, isPresentationMode, memberCount }: LayoutInput): number {
  const { least, leastInPresentation, perKey, perMember } = DATA_HEIGHTS;
  const spare = height - (isPresentationMode ? leastInPresentation : least) - (memberCount - 5) * perMember;
  return spare < 0 ? 0 : Math.min(MAX_DATA_ROWS, 2 + Math.floor(spare / perKey));
}

/** The Store has a header, px. Its chart needs room for the ruler, a prefix and a request, and for each line, em. */
const STORE_HEADER = 40;
const CHART_HEIGHT = { fixed: 7.5, line: 1.6 };
/** Below the cluster, the Store takes at most this share of the window's height. */
const MAX_STORE_SHARE = 0.47;
/** A narrower window has no room for the clients beside a low cluster, em. */
const MIN_WIDTH_FOR_STORE_BELOW = 72;
const MAX_MEMBERS_ABOVE_STORE = 5;

/**
 * The Store stands below the cluster if all its lines fit there in the smallest type. It takes more height for a larger type if it
 * may.
 */
function storeHeightBelowStage({ storeNeeds, width, height, isPresentationMode, memberCount }: LayoutInput): number | undefined {
  if (storeNeeds === undefined || memberCount > MAX_MEMBERS_ABOVE_STORE) return undefined;
  // In a low window, only clients are worth the smaller members.
  if (height < LOW_HEIGHT && !storeNeeds.hasClients) return undefined;
  const heightWith = (font: number) =>
    STORE_HEADER + font * (CHART_HEIGHT.fixed + CHART_HEIGHT.line * Math.max(2, storeNeeds.lines));
  const smallestFont = isPresentationMode ? 16 : 12;
  const limit = MAX_STORE_SHARE * height;
  const fits = heightWith(smallestFont) <= limit && width >= MIN_WIDTH_FOR_STORE_BELOW * smallestFont;
  const font = Math.max(smallestFont, height / (memberCount === 1 ? 26 : 36));
  return fits ? Math.round(Math.min(limit, heightWith(font))) : undefined;
}
