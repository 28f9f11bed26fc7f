/** Derives what the page shows from what the user has opened, what the activity requests, and the window. Pure. */
import type { Mark, ShownView } from '../../../workers/index.ts';
import type { Selectable } from '../stores/selection.ts';
import { type Drawn, drawnIn, isSimplified, labelsMessages } from '../views/drawnParts.ts';
import { type Subject, type SubjectRegion, viewOfSubject } from '../views/subject.ts';
import { isPanel, isTimeView, phoneTimeView, type ViewId } from '../views/viewIds.ts';
import {
  chooseLayout,
  type DesktopLayout,
  hasPanelColumn,
  type LayoutInput,
  MAX_MEMBERS_ABOVE_LOG,
  TALL_HEIGHT,
  viewAboveAnswer,
} from './desktopLayout.ts';
import type { Disclosure } from './disclose.ts';
import { closeDetails, NO_STORE_CHOICES, type Opened, type OpenedState } from './opened.ts';
import type { ViewRequest } from './requests.ts';

/** The window, and the facts about the run that take room in it. */
export interface Surroundings
  extends Pick<LayoutInput, 'width' | 'height' | 'isPresentationMode' | 'text' | 'memberCount' | 'storeNeeds'> {
  readonly isPhone: boolean;
  /** An embed has no panels or tabs. */
  readonly isEmbedded: boolean;
  /** The window is a class's projector, whose controls are in the presenter notes. */
  readonly isProjected: boolean;
  readonly disclosure: Disclosure;
  /** The notes at the paused playhead. */
  readonly notes: readonly Mark[];
  /** The lesson player or the article's companion has the text column. */
  readonly isInLesson: boolean;
  /** The console is open unless the user has chosen otherwise. */
  readonly opensConsole: boolean;
  /** The length of the longest log that the run starts from. Undefined if it starts without given logs. */
  readonly givenLength?: number | undefined;
}

/** The fields of `Opened` hold what is shown: for example, `panels` are those that fit. */
export interface Arrangement extends Opened, Pick<Surroundings, 'isPhone' | 'isProjected' | 'disclosure' | 'notes'> {
  /** There is a text that is too long for the headline. */
  readonly hasTask: boolean;
  readonly maxPanels: number;
  /** The region that the activity has opened, even if the user has chosen another tab since. */
  readonly requested: SubjectRegion | undefined;
  /** A request isolates the user's changes: they are discarded when the activity or its stop ends. */
  readonly isIsolated: boolean;
  readonly subject: Subject | undefined;
  /** The subject's region, if it has an outline while nothing in it is marked. */
  readonly outlined: SubjectRegion | undefined;
  readonly drawn: Drawn;
  /** A lesson's stop or a note lists the parts to draw, so Simple and Detailed look the same. */
  readonly isStop: boolean;
  readonly labelsMessages: boolean;
  /** The list of changes stands below the log. */
  readonly hasChanges: boolean;
  /** No stop, challenge or row of the companion has chosen the picture. */
  readonly isFreePlay: boolean;
  /** In free play, no note is shown or edited either. A note keeps the log and the table as its author saw them. */
  readonly isUnguided: boolean;
  readonly isEmbedded: boolean;
  /** Given logs of up to this length are the subject, and get large cells. A lesson and a stop keep their own picture. */
  readonly givenLength: number | undefined;
  /** The table of data stands below the log. */
  readonly hasData: boolean;
  /** The console has a place of its own, and cannot be collapsed. */
  readonly isConsoleFixed: boolean;
  /** The console is open only because the window is high. */
  readonly isConsoleOpenByDefault: boolean;
  readonly desktop: DesktopLayout;
  /** On a phone's first tab, the view that shares the cluster's place. */
  readonly inlineView: Exclude<SubjectRegion, 'stage'> | undefined;
  /** There, the log is below a small cluster instead. */
  readonly hasInlineLog: boolean;
}

/** The lowest phone that has room for the table of keys, px. */
const MIN_HEIGHT_FOR_KEYS = 600;

export function arrange(state: OpenedState, requests: readonly ViewRequest[], surroundings: Surroundings): Arrangement {
  const { isPhone, isEmbedded, disclosure, isInLesson, isPresentationMode } = surroundings;
  const maxPanels = hasPanelColumn(surroundings) ? 2 : 1;
  const stopParts = requests.findLast((request) => request.stopParts)?.stopParts;
  const simpleParts = requests.findLast((request) => request.simpleParts)?.simpleParts;
  const subject = isEmbedded ? undefined : requests.findLast(({ view, isSubject }) => view && isSubject)?.view;
  const isConsoleOpenByDefault = surroundings.opensConsole && !state.hasConsoleChoice;
  function apply(hasRoomForTable: boolean): Opened {
    let opened = isConsoleOpenByDefault ? { ...state.own, isConsoleOpen: true } : state.own;
    for (const request of requests) {
      opened = { ...opened, ...(request.closesDetails && closeDetails(opened)), ...request.opens };
      const view = isEmbedded ? undefined : openView(request, opened, { isPhone, hasRoomForTable });
      opened = { ...opened, ...view, ...state.overrides[request.key] };
    }
    return opened;
  }

  const plain = apply(false);
  const picture = { viewMode: plain.viewMode, stopParts, simpleParts };
  const drawn = drawnIn(picture);
  const isCrowded = drawn.prompt && (isPresentationMode || requests.some(({ opens }) => opens?.isConsoleOpen));
  // A table must leave the chart its height. A phone's chart shows watches and leases, but only the table has create_revision.
  const hasRoomForTable = isPhone
    ? subject?.details === 'keys' && surroundings.height >= MIN_HEIGHT_FOR_KEYS
    : !subject?.needsLog && (surroundings.height >= TALL_HEIGHT || !isCrowded);
  const opened = hasRoomForTable ? apply(true) : plain;

  const panels = isPhone ? [] : opened.panels.slice(-maxPanels);
  const isEmpty = { console: !opened.isConsoleOpen, panel: panels.length === 0 };
  const isStale = (opened.maximized === 'console' || opened.maximized === 'panel') && isEmpty[opened.maximized];
  const maximized = isPhone || isStale ? undefined : opened.maximized;
  const isFreePlay = (stopParts ?? simpleParts) === undefined && !requests.some(({ keepsCard }) => keepsCard);
  const hasNote = surroundings.notes.length > 0 || surroundings.text === 'editor';
  const isUnguided = isFreePlay && !hasNote;
  const hasChanges = isUnguided || drawn.card === true;
  const layoutInput: LayoutInput = {
    hasQuestion: opened.selected?.type === 'question',
    ...surroundings,
    drawn,
    subject,
    view: opened.view,
    panel: maximized === undefined || maximized === 'panel' ? panels.at(-1) : undefined,
    isConsoleOpen: opened.isConsoleOpen,
    hasTextBelowLog: hasChanges && disclosure.explanations,
    maximized,
  };
  const view = isPhone ? opened.view : viewAboveAnswer(layoutInput);
  const desktop = chooseLayout({ ...layoutInput, view });

  const isSmall = surroundings.memberCount <= MAX_MEMBERS_ABOVE_LOG;
  const subjectView = viewOfSubject(subject);
  const namesLog = drawn.log === true && isSimplified(drawn) && (stopParts ?? simpleParts) !== undefined;
  const hasInlineLog = isPhone && isInLesson && isSmall && (subjectView === 'log' || (subjectView === undefined && namesLog));
  const isTaskAboutLog = requests.some((request) => request.offersLog) && !isSmall;
  const inlineView = isPhone && !hasInlineLog ? (subjectView ?? (isTaskAboutLog ? 'log' : undefined)) : undefined;

  // Collapsed, the console would leave an empty column. The operator view has little else.
  const fillsColumn = desktop.column === 'console' && drawn.prompt === true;
  const isConsoleFixed = isPhone ? inlineView === 'console' : !disclosure.internals || (fillsColumn && !isEmbedded);
  // A member or a line of the server log is marked instead, and a simplified stage needs no outline to be found.
  const needsOutline =
    subject?.region === 'stage' ? subject.member === undefined && drawn.panels : subject?.show?.line === undefined;
  return {
    ...opened,
    view,
    panels,
    isConsoleOpen: opened.isConsoleOpen || isConsoleFixed,
    maximized,
    isPhone,
    isProjected: surroundings.isProjected,
    hasTask: surroundings.text !== undefined,
    maxPanels,
    requested: requests.flatMap(({ view, opens }) => [opens?.view, viewOfSubject(view)]).findLast(Boolean),
    isIsolated: requests.some(({ isolates }) => isolates),
    subject,
    outlined: needsOutline && !requests.some(({ omitsOutline }) => omitsOutline) ? subject?.region : undefined,
    drawn,
    disclosure,
    notes: surroundings.notes,
    isStop: stopParts !== undefined,
    labelsMessages: labelsMessages(picture),
    hasChanges,
    isFreePlay,
    isUnguided,
    isEmbedded,
    givenLength: isInLesson || stopParts !== undefined ? undefined : surroundings.givenLength,
    hasData: (isUnguided && disclosure.outcomes) || subject?.needsData === true,
    isConsoleFixed,
    isConsoleOpenByDefault,
    desktop,
    inlineView,
    hasInlineLog,
  };
}

/** Whether the desktop shows the list of changes together with the headline and the console. */
export function isListShown({ hasChanges, desktop }: Arrangement): boolean {
  return hasChanges && desktop.grid === 'columns' && desktop.column === 'log' && desktop.panels !== 'below';
}

export function isViewShown({ isPhone, phoneTab, view, maximized = 'view', desktop }: Arrangement, id: ViewId): boolean {
  if (!isPhone) return view === id && maximized === 'view' && desktop.panels !== 'instead';
  if (!isTimeView(id)) return phoneTab === id;
  return phoneTab === 'time' && id === phoneTimeView(view);
}

/** Opens a request's view, and closes whatever would take its place. */
function openView(
  { view, isSubject }: ViewRequest,
  { panels, maximized, view: current }: Opened,
  { isPhone, hasRoomForTable }: Readonly<Record<'isPhone' | 'hasRoomForTable', boolean>>,
): Partial<Opened> | undefined {
  if (view === undefined) return undefined;
  const { region, show, details } = view;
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
