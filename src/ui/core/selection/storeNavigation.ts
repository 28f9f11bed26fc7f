/** Moves the selection and the focus between the Store, the log and a request. */
import { keyBytes } from '../../../base/index.ts';
import { appliedValue, isWorkloadCall, type RevisionOrigin, tablesOn } from '../../../view/index.ts';
import type { AppServices } from '../appContext.tsx';
import { NO_STORE_CHOICES } from '../arrangement/opened.ts';
import { isReadOnly } from '../stores/activity.ts';
import { markedCallOf } from '../stores/selection.ts';

export function showEntryInLog({ arrangement, selection }: AppServices, { term, index }: RevisionOrigin): void {
  selection.getState().select({ type: 'entry', term, index });
  arrangement.dispatch({ type: 'set', focusTarget: 'entry' });
  arrangement.dispatch({ type: 'showRegion', region: 'log' });
}

export function showRevisionInStore({ arrangement, selection }: AppServices, revision: number): void {
  selection.getState().select({ type: 'revision', revision });
  arrangement.dispatch({ type: 'set', focusTarget: 'bar' });
  arrangement.dispatch({ type: 'showRegion', region: 'store' });
}

export function showCallInStore({ arrangement }: AppServices, call: number): void {
  arrangement.dispatch({ type: 'set', ...NO_STORE_CHOICES, selected: { type: 'call', call } });
  arrangement.dispatch({ type: 'showRegion', region: 'store' });
}

export function showMemberInStore({ arrangement }: AppServices, member: number): void {
  arrangement.dispatch({ type: 'set', ...NO_STORE_CHOICES, storeMember: member, focusTarget: 'bar' });
  arrangement.dispatch({ type: 'showRegion', region: 'store' });
}

/** Selects the version that the member has applied. If the trace has none, the chart only scrolls to the key. */
export function showKeyInStore(app: AppServices, ordinal: number, key: string): void {
  const frame = app.runs.getState().run.frame();
  const member = frame.members[ordinal - 1];
  const modRevision = member && tablesOn(frame, member).revisionAt.get(appliedValue(frame, member, key).index);
  showMemberInStore(app, ordinal);
  app.arrangement.dispatch({ type: 'set', selectedBar: { key: keyBytes(key), modRevision: modRevision ?? 0 } });
}

/**
 * Keeps the current selection only until the next command is sent, in this branch or a new one, so that the chart goes on to draw
 * that.
 */
export function deselectAtNextCommand({ branches, runs, selection }: AppServices): void {
  const { run, activity } = runs.getState();
  // A lesson's own commands must not replace the request that its stop names.
  if (isReadOnly(activity)) return;
  const { selected } = selection.getState();
  const newestCall = () =>
    run.publishedFrame().calls.findLast(({ id, isBackground }) => !isWorkloadCall(id) && !isBackground)?.id ?? 0;
  const before = Math.max(markedCallOf({ selected }) ?? 0, newestCall());
  const subscriptions = [run.subscribe(check), branches.subscribe(check)];
  function check(): void {
    const isSelected = selection.getState().selected === selected;
    if (isSelected && newestCall() <= before && branches.getState().pending === undefined) return;
    for (const unsubscribe of subscriptions) unsubscribe();
    if (isSelected) selection.getState().select(undefined);
  }
}
