/** The reducer's rules for Why?: a question remembers what it displaces, and that returns when the inspector closes. Pure. */
import type { Arrangement } from './arrange.ts';
import type { BeforeWhy, Opened } from './opened.ts';

/** The part of an action that these rules read. */
interface Cause {
  readonly type: string;
  readonly panel?: string;
  readonly isForInspector?: boolean;
}

/** Extends the change that an action makes, if that opens Why?, closes it, or selects something else while it is open. */
export function followWhy(change: Partial<Opened>, action: Cause, shown: Arrangement): Partial<Opened> {
  if ('beforeWhy' in change) return change;
  const { selected, selectedBar, panels, maximized, beforeWhy } = shown;
  if (beforeWhy === undefined) {
    const isAsked = change.selected?.type === 'question';
    return isAsked ? { ...change, beforeWhy: { selected, selectedBar, panels, maximized } } : change;
  }
  const next = { ...shown, ...change };
  if (hasInspector(shown) && !hasInspector(next)) {
    // Another tab or panel is the user's new choice, so only closing the inspector itself brings the earlier ones back.
    const displaced = action.panel === 'inspector' && displacedBy(beforeWhy, next);
    return { ...change, ...displaced, selected: beforeWhy.selected, selectedBar: beforeWhy.selectedBar, beforeWhy: undefined };
  }
  const isOwnSelection = 'selected' in change && change.selected?.type !== 'question' && !action.isForInspector;
  if (!isOwnSelection) return change;
  return { ...change, beforeWhy: { ...beforeWhy, selected: next.selected, selectedBar: next.selectedBar } };
}

function hasInspector({ isPhone, panels, phoneTab, phonePanel }: Arrangement): boolean {
  return isPhone ? phoneTab === 'inspect' && phonePanel === 'inspector' : panels.includes('inspector');
}

/** The panel that had to make room for the inspector, and the region that was maximized. */
function displacedBy(before: BeforeWhy, { panels, maximized, maxPanels }: Arrangement): Partial<Opened> {
  const displaced = before.panels.filter((panel) => panel !== 'inspector' && !panels.includes(panel));
  const wasFull = before.panels.length === maxPanels;
  return {
    panels: wasFull ? [...displaced, ...panels].slice(-maxPanels) : panels,
    maximized: before.maximized === 'panel' ? maximized : (maximized ?? before.maximized),
  };
}
