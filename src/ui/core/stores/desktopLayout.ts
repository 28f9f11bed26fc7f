/** Chooses the desktop's grid and the place of each region, from the window, the activity and what is open. Pure. */
import type { Drawn } from '../drawn/drawnParts.ts';
import type { PanelId } from './panels.ts';
import { isTallView, type Subject } from './subject.ts';
import type { MaximizableRegion } from './workbench.ts';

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
  /** The panel that was opened last. */
  readonly panel: PanelId | undefined;
  readonly console: 'closed' | 'open' | 'split';
  readonly hasDockView: boolean;
  readonly maximized: MaximizableRegion | undefined;
}

export interface DesktopLayout {
  /** A grid of `src/ui/app/desktop/Desktop.module.css`. */
  readonly grid: 'stage' | 'columns' | 'wideConsole' | 'maximized';
  /** The content of the left column. Without one, all text is above the cluster. */
  readonly text: LayoutInput['text'];
  /** The top of the right column. `log` includes the quorum card, and `view` is a dock view that a step speaks of. */
  readonly column: 'log' | 'largeLog' | 'store' | 'largeStore' | 'view' | 'panel' | 'console' | undefined;
  /** In the right column, or in one of their own. */
  readonly panels: 'below' | 'beside' | undefined;
  readonly isLogBelowStage: boolean;
  readonly isCardFolded: boolean;
  /** The window has room for two panels. */
  readonly isWide: boolean;
  /** The window has room for the open console together with a panel or a dock view. */
  readonly canStack: boolean;
}

export function chooseLayout(input: LayoutInput): DesktopLayout {
  const { width, isPresentationMode, drawn, subject, showsStore, panel, maximized } = input;
  const text = width >= 1000 ? input.text : undefined;
  const isWide = width >= (isPresentationMode ? 2400 : 1600);
  const canStack = input.height >= 850;
  const isConsoleOpen = input.console !== 'closed';
  const isLogAlone = drawn.log === true && !drawn.card && !drawn.prompt && !showsStore;
  const isLogBelowStage = isLogAlone && input.memberCount <= 3;
  const hasLogOrCard = (drawn.log && !isLogBelowStage) || drawn.card;
  const fitsBeside = showsStore ? width >= (text ? 1700 : 1200) : isWide && hasLogOrCard && !text;
  const panels = panel && (fitsBeside ? 'beside' : 'below');

  function chooseColumn(): DesktopLayout['column'] {
    // The panel takes the place of the log if the two would share too little height.
    const demands = [isConsoleOpen, input.hasDockView, panel === subject?.region].filter(Boolean).length;
    if (panels === 'below' && demands > (canStack ? 1 : 0) && !subject?.needsLog && !maximized) return 'panel';
    if (showsStore) return input.memberCount === 1 && !drawn.clients && !drawn.prompt ? 'largeStore' : 'store';
    if (panel !== undefined) return hasLogOrCard ? 'log' : 'panel';
    if (isTallView(subject?.region)) return 'view';
    if (hasLogOrCard) return isLogAlone && !isConsoleOpen ? 'largeLog' : 'log';
    return drawn.prompt || isConsoleOpen ? 'console' : undefined;
  }
  const column = maximized === 'stage' ? undefined : chooseColumn();

  function chooseGrid(): DesktopLayout['grid'] {
    if (column === undefined && maximized !== 'dock') return 'stage';
    if (maximized !== undefined) return 'maximized';
    const isColumnNarrow = (isPresentationMode && !showsStore) || panels === 'beside' || text !== undefined || width < 1200;
    return input.console === 'split' && isColumnNarrow ? 'wideConsole' : 'columns';
  }
  const grid = chooseGrid();
  const isCardFolded = isConsoleOpen && !canStack && grid === 'columns';
  return { grid, text, column, panels, isLogBelowStage, isCardFolded, isWide, canStack };
}
