/** Opens the panel or dock tab that a caption or a question refers to, without moving the focus. */
import type { ShownView } from '../../../workers/index.ts';
import type { AppServices } from '../../core/appContext.tsx';
import { PHONE } from '../../core/hooks.ts';
import { isPanel } from '../../core/stores/panels.ts';
import { isSameSelectable, type Selectable } from '../../core/stores/selection.ts';

type Stores = Pick<AppServices, 'pageState' | 'panels' | 'selection' | 'workbench'> & {
  readonly media: (query: string) => { readonly matches: boolean };
};

/** The function that undoes the view which is open now. */
const currentUndo = new WeakMap<Stores['pageState'], () => void>();

/**
 * On a phone, the view takes the place of the cluster diagram, because the text is not visible on another tab. An earlier view is undone
 * first: a caption of a replaced run unmounts only after the next run has opened its view.
 *
 * @returns a function that undoes it, except for what the user has changed since
 */
export function showView(app: Stores, shown: ShownView): () => void {
  const { pageState, panels, selection } = app;
  const { view, member = 0, line } = shown;
  const subject = subjectOf(shown);
  currentUndo.get(pageState)?.();
  const memberBefore = panels.getState().member;
  selection.getState().select(subject);
  panels.setState({ member, highlightedLine: line });
  if (view !== 'console') pageState.setState({ inlineView: view });
  const close = app.media(PHONE).matches && view !== 'console' ? undefined : open(app, view);
  const undo = () => {
    if (currentUndo.get(pageState) !== undo) return;
    currentUndo.delete(pageState);
    close?.();
    if (pageState.getState().inlineView === view) pageState.setState({ inlineView: undefined });
    panels.setState((now) => ({ member: now.member === member ? memberBefore : now.member, highlightedLine: undefined }));
    if (isSameSelectable(selection.getState().selected, subject)) selection.getState().select(undefined);
  };
  currentUndo.set(pageState, undo);
  return undo;
}

function open({ panels, workbench }: Stores, view: ShownView['view']): () => void {
  if (isPanel(view)) {
    const before = panels.getState().open;
    const opened = [...before.filter((other) => other !== view), view].slice(-panels.getState().maxShown);
    panels.setState({ open: opened });
    return () => {
      if (panels.getState().open === opened) panels.setState({ open: before });
    };
  }
  const { isConsoleOpen, dockView, canStack, maximized, restore } = workbench.getState();
  const opened =
    view === 'console' ? { isConsoleOpen: true, dockView } : { isConsoleOpen: isConsoleOpen && canStack, dockView: view };
  if (maximized !== 'dock') restore();
  workbench.setState(opened);
  return () => {
    const now = workbench.getState();
    if (now.isConsoleOpen !== opened.isConsoleOpen || now.dockView !== opened.dockView || now.maximized === 'dock') return;
    workbench.setState({ isConsoleOpen, dockView });
  };
}

function subjectOf({ view, member, entry, call, message }: ShownView): Selectable | undefined {
  if (entry !== undefined) return { type: 'entry', ...entry };
  if (call !== undefined) return { type: 'call', call };
  if (message !== undefined) return { type: 'flight', flight: message.id, sentAt: message.sentAt };
  return view === 'inspector' && member !== undefined ? { type: 'member', member } : undefined;
}
