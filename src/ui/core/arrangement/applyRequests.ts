/** Lays the view requests over what the user has opened, and the user's overrides over each request. Pure. */
import type { ShownView } from '../../../workers/index.ts';
import type { Selectable } from '../stores/selection.ts';
import { drawnIn } from '../views/drawnParts.ts';
import { isPanel, isTimeView } from '../views/viewIds.ts';
import { closeDetails, NO_STORE_CHOICES, type Opened, type OpenedState } from './opened.ts';
import { partsOf } from './requestedScreen.ts';
import type { ViewRequest } from './requests.ts';

interface Room {
  readonly isPhone: boolean;
  /** An embed opens no views. */
  readonly isEmbedded: boolean;
  /** A table of the Store fits below its chart. */
  readonly hasRoomForTable: boolean;
}

export function applyRequests(
  { own, overrides }: Pick<OpenedState, 'own' | 'overrides'>,
  requests: readonly ViewRequest[],
  room: Room,
): Opened {
  let opened = own;
  for (const request of requests) {
    opened = { ...opened, ...closeUndrawn(request, opened), ...request.opens };
    const view = room.isEmbedded ? undefined : openView(request, opened, room);
    opened = { ...opened, ...view, ...overrides[request.key] };
  }
  return opened;
}

/** A picture without the part `panels` has no buttons for the time views and the panels, so they are closed. */
function closeUndrawn(request: ViewRequest, opened: Opened): Partial<Opened> | undefined {
  if (request.picture === undefined) return undefined;
  const viewMode = request.opens?.viewMode ?? opened.viewMode;
  return drawnIn({ viewMode, ...partsOf([request]) }).panels ? undefined : closeDetails(opened);
}

/** Opens a request's view, and closes whatever would take its place. */
function openView(
  { view, emphasis }: ViewRequest,
  { panels, maximized, view: current }: Opened,
  { isPhone, hasRoomForTable }: Room,
): Partial<Opened> | undefined {
  if (view === undefined) return undefined;
  const { region, show, details } = view;
  const isSubject = emphasis !== undefined;
  const member = show?.member ?? 0;
  const chosen: Partial<Opened> = {
    selected: show && selectableOf(show),
    panelMember: member,
    phoneTab: 'stage',
    maximized: (maximized === 'view' ? current : maximized) === region ? maximized : undefined,
    ...(isSubject && { showsCluster: false }),
  };
  if (region === 'stage') return chosen;
  if (region === 'log') return { ...chosen, view: region };
  if (region === 'store') {
    const storeDetails = hasRoomForTable ? details : undefined;
    return { ...chosen, ...NO_STORE_CHOICES, view: region, storeMember: member, storeDetails, panels: [] };
  }
  if (isPhone) return chosen;
  if (isPanel(region)) {
    const others = panels.filter((other) => other !== region);
    return { ...chosen, panels: [...others, region], ...(view.needsLog && { view: 'log' }) };
  }
  if (region === 'console') return { ...chosen, isConsoleOpen: true };
  // While a lesson plays on, only the timeline stays open.
  const isShown = isTimeView(region) && (isSubject || region === 'timeline' || region === current);
  return { ...chosen, view: isShown ? region : 'log', panels: [] };
}

function selectableOf({ view, member, entry, call, message }: ShownView): Selectable | undefined {
  if (entry !== undefined) return { type: 'entry', ...entry };
  if (call !== undefined) return { type: 'call', call };
  if (message !== undefined) return { type: 'flight', flight: message.id, sentAt: message.sentAt };
  return view === 'inspector' && member !== undefined ? { type: 'member', member } : undefined;
}
