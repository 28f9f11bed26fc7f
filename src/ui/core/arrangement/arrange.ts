/** Derives what the page shows from what the user has opened, what the activity requests, and the window. Pure. */
import type { IndexRange } from '../../../view/index.ts';
import type { Mark } from '../../../workers/index.ts';
import { type Drawn, drawnIn, isSimplified, labelsMessages, type ViewMode } from '../views/drawnParts.ts';
import { type Subject, type SubjectRegion, viewOfSubject } from '../views/subject.ts';
import { isTimeView, phoneTimeView, type ViewId } from '../views/viewIds.ts';
import { applyRequests } from './applyRequests.ts';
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
import type { Opened, OpenedState } from './opened.ts';
import { type RequestedScreen, requestedScreenOf } from './requestedScreen.ts';
import type { ViewRequest } from './requests.ts';

/** The window, and the facts about the run that take room in it. */
export interface Surroundings
  extends Pick<LayoutInput, 'width' | 'height' | 'isPresentationMode' | 'text' | 'memberCount' | 'storeNeeds' | 'isImage'> {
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

/** What the page draws, wherever a layout places it. */
interface Content {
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
  /** Given logs of up to this length are the subject, and get large cells. A lesson and a stop keep their own picture. */
  readonly givenLength: number | undefined;
  /** The table of data stands below the log. */
  readonly hasData: boolean;
}

/** The fields of `Opened` hold what is shown: for example, `panels` are those that fit. */
export interface Arrangement
  extends Opened,
    Content,
    Pick<Surroundings, 'isPhone' | 'isEmbedded' | 'isProjected' | 'disclosure' | 'notes'> {
  /** There is a text that is too long for the headline. */
  readonly hasTask: boolean;
  /** It is that of an exported image, which has no controls and no console. */
  readonly isImage: boolean;
  /** The user has asked for exactly these indexes in that image. */
  readonly logRange?: IndexRange | undefined;
  readonly maxPanels: number;
  /** The region that the activity has opened, even if the user has chosen another tab since. */
  readonly requested: SubjectRegion | undefined;
  /** A request isolates the user's changes: they are discarded when the activity or its stop ends. */
  readonly isIsolated: boolean;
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
  const { isPhone, isEmbedded, disclosure, notes } = surroundings;
  const screen = requestedScreenOf(requests, isEmbedded);
  const isConsoleOpenByDefault = surroundings.opensConsole && !state.hasConsoleChoice;
  const own = isConsoleOpenByDefault ? { ...state.own, isConsoleOpen: true } : state.own;
  const apply = (hasRoomForTable: boolean) => applyRequests({ ...state, own }, requests, { isPhone, isEmbedded, hasRoomForTable });

  // The drawn parts decide whether the Store's table fits, and that table changes no part.
  const withoutTable = apply(false);
  const content = contentOf(screen, withoutTable.viewMode, surroundings);
  const { drawn } = content;
  const opened = fitPanels(fitsStoreTable(screen, drawn, surroundings) ? apply(true) : withoutTable, surroundings);
  const { view, desktop } = placeOnDesktop(opened, content, surroundings);
  const inline = placeOnPhone(screen, drawn, surroundings);

  // Collapsed, the console would leave an empty column. The operator view has little else.
  const fillsColumn = desktop.column === 'console' && drawn.prompt === true && !isEmbedded;
  const isConsoleFixed = isPhone ? inline.inlineView === 'console' : fillsColumn || !disclosure.internals;
  return {
    ...opened,
    ...content,
    ...inline,
    view,
    desktop,
    isConsoleOpen: opened.isConsoleOpen || isConsoleFixed,
    isConsoleFixed,
    isConsoleOpenByDefault,
    requested: screen.region,
    isIsolated: screen.isIsolated,
    hasTask: surroundings.text !== undefined,
    isImage: surroundings.isImage === true,
    isProjected: surroundings.isProjected,
    isPhone,
    isEmbedded,
    disclosure,
    notes,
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

function contentOf(screen: RequestedScreen, viewMode: ViewMode, surroundings: Surroundings): Content {
  const { subject, isFreePlay } = screen;
  const picture = { viewMode, ...screen.parts };
  const drawn = drawnIn(picture);
  const isStop = picture.stopParts !== undefined;
  const isUnguided = isFreePlay && surroundings.notes.length === 0 && surroundings.text !== 'editor';
  return {
    subject,
    outlined: screen.isSubjectOutlined && subject !== undefined && needsOutline(subject, drawn) ? subject.region : undefined,
    drawn,
    isStop,
    labelsMessages: labelsMessages(picture),
    hasChanges: isUnguided || drawn.card === true,
    isFreePlay,
    isUnguided,
    givenLength: surroundings.isInLesson || isStop ? undefined : surroundings.givenLength,
    hasData: (isUnguided && surroundings.disclosure.outcomes) || subject?.needsData === true,
  };
}

/** A member or a line of the server log is marked instead, and a simplified stage needs no outline to be found. */
function needsOutline({ region, member, show }: Subject, drawn: Drawn): boolean {
  return region === 'stage' ? member === undefined && drawn.panels === true : show?.line === undefined;
}

/** A table must leave the chart its height. A phone's chart shows watches and leases, but only the table has create_revision. */
function fitsStoreTable({ subject, opensConsole }: RequestedScreen, drawn: Drawn, surroundings: Surroundings): boolean {
  const { isPhone, height, isPresentationMode } = surroundings;
  if (isPhone) return subject?.details === 'keys' && height >= MIN_HEIGHT_FOR_KEYS;
  const isCrowded = drawn.prompt && (isPresentationMode || opensConsole);
  return !subject?.needsLog && (height >= TALL_HEIGHT || !isCrowded);
}

/** Keeps the newest panels that fit. A closed console, or a place without panels, does not stay maximized. */
function fitPanels(opened: Opened, surroundings: Surroundings): Opened & Pick<Arrangement, 'maxPanels'> {
  const maxPanels = hasPanelColumn(surroundings) ? 2 : 1;
  if (surroundings.isPhone) return { ...opened, maxPanels, panels: [], maximized: undefined };
  const panels = opened.panels.slice(-maxPanels);
  const isEmpty =
    (opened.maximized === 'console' && !opened.isConsoleOpen) || (opened.maximized === 'panel' && panels.length === 0);
  return { ...opened, maxPanels, panels, maximized: isEmpty ? undefined : opened.maximized };
}

function placeOnDesktop(opened: Opened, content: Content, surroundings: Surroundings): Pick<Arrangement, 'view' | 'desktop'> {
  const { maximized } = opened;
  const input: LayoutInput = {
    ...surroundings,
    drawn: content.drawn,
    subject: content.subject,
    view: opened.view,
    panel: maximized === undefined || maximized === 'panel' ? opened.panels.at(-1) : undefined,
    hasQuestion: opened.selected?.type === 'question',
    isConsoleOpen: opened.isConsoleOpen,
    hasTextBelowLog: content.hasChanges && surroundings.disclosure.explanations,
    maximized,
  };
  const view = surroundings.isPhone ? opened.view : viewAboveAnswer(input);
  return { view, desktop: chooseLayout({ ...input, view }) };
}

function placeOnPhone(
  { subject, parts, isChallengeAboutLog }: RequestedScreen,
  drawn: Drawn,
  { isPhone, isInLesson, memberCount }: Surroundings,
): Pick<Arrangement, 'inlineView' | 'hasInlineLog'> {
  if (!isPhone) return { inlineView: undefined, hasInlineLog: false };
  const subjectView = viewOfSubject(subject);
  // A lesson hides the phone's tabs, so the log of a large cluster can be chosen in place of the diagram.
  if (memberCount > MAX_MEMBERS_ABOVE_LOG)
    return { inlineView: subjectView ?? (isChallengeAboutLog ? 'log' : undefined), hasInlineLog: false };
  const namesLog = drawn.log === true && isSimplified(drawn) && (parts.stopParts ?? parts.simpleParts) !== undefined;
  const hasInlineLog = isInLesson && (subjectView === undefined ? namesLog : subjectView === 'log');
  return { inlineView: hasInlineLog ? undefined : subjectView, hasInlineLog };
}
