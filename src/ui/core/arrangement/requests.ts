/** Derives the view requests of the activity, the run's challenge and its notes. Pure. */

import { type Mark, type PicturePart, type RunChallenge, type ShownView, SIMPLE_PARTS } from '../../../workers/index.ts';
import { type Activity, originOf } from '../stores/activity.ts';
import type { ViewMode } from '../views/drawnParts.ts';
import { type LessonView, type Subject, subjectOf } from '../views/subject.ts';
import { isPanel, isStoreDetails, isTimeView } from '../views/viewIds.ts';
import type { Disclosure } from './disclose.ts';
import { NEW_CLUSTER, NO_STORE_CHOICES, NO_VIEWS, type Opened } from './opened.ts';

/** Describes the screen that an activity, a challenge or a note asks for. */
export interface ViewRequest {
  /** The user's changes override a request for as long as there is one with this key. */
  readonly key: string;
  /** The user's changes end with this request. Otherwise they are also their own. */
  readonly isolates?: boolean;
  readonly opens?: Partial<Opened> | undefined;
  /** Its view is opened. */
  readonly view?: Subject | undefined;
  /**
   * With an emphasis, the view is the subject: it gets the room, and on a phone it takes the cluster's place. `outline` also
   * outlines it.
   */
  readonly emphasis?: 'room' | 'outline' | undefined;
  /** Without a picture, the cluster is drawn as in free play. */
  readonly picture?: RequestedPicture;
}

/** A `stop` draws exactly its parts. Otherwise the student acts, and the parts replace those of Simple. */
interface RequestedPicture {
  readonly type: 'stop' | 'handsOn' | 'challenge';
  /** Only a challenge may leave them to Simple and Detailed. */
  readonly parts?: readonly PicturePart[] | undefined;
}

export interface RequestInput {
  readonly activity: Activity;
  readonly lesson: LessonView | undefined;
  /** Of the tutorial's open row. */
  readonly rowSubject: Subject | undefined;
  readonly challenge: RunChallenge | undefined;
  readonly hasUnsafeSwitch: boolean;
  readonly isProjected?: boolean;
  readonly disclosure: Disclosure;
  /** The parts of the last note before the playhead, or else of the next one. */
  readonly noteParts: Mark['draw'];
  /** The view of the note at the playhead. */
  readonly noteView: ShownView | undefined;
  readonly isPhone: boolean;
}

const PAPER_SCENES = ['firstElection', 'figure7', 'figure8'];

const RULES: Partial<Opened> = {
  ...NO_VIEWS,
  viewMode: 'detailed',
  panels: ['rules'],
  focusTarget: 'rules',
  phoneTab: 'inspect',
  phonePanel: 'rules',
};

/** A challenge that allows only these needs no cluster diagram. */
const STORE_ACTIONS = ['write', 'lease', 'maintenance'];

/** From the outermost to the innermost, which takes precedence. */
export function requestsOf(input: RequestInput): readonly ViewRequest[] {
  const { lesson, challenge, noteParts, noteView } = input;
  const requests: readonly (ViewRequest | undefined)[] = [
    input.isProjected ? { key: 'class', isolates: true, opens: NEW_CLUSTER } : undefined,
    ...(lesson === undefined ? [activityRequest(input)] : lessonRequests(lesson, input.isPhone)),
    challenge && challengeRequest(challenge, input),
    noteParts && { key: 'notes', picture: { type: 'stop', parts: noteParts } },
    noteView && { key: `note ${JSON.stringify(noteView)}`, view: subjectOf({ show: noteView }), emphasis: 'outline' },
  ];
  return requests.filter((request) => request !== undefined);
}

/** Undefined: the cluster is shown like the user's own. */
function activityRequest({ activity, rowSubject, hasUnsafeSwitch, isPhone }: RequestInput): ViewRequest | undefined {
  const { type } = activity;
  const request = (opens: Partial<Opened>, id?: number | string): ViewRequest => ({
    key: `${type} ${id}`,
    isolates: true,
    opens: { ...NEW_CLUSTER, ...opens },
  });
  if (type === 'tutorial') {
    const parts = SIMPLE_PARTS.filter((part) => (part === 'log' ? rowSubject?.needsLog : part !== 'heartbeats'));
    return {
      ...request({ ...NO_VIEWS, isConsoleOpen: !isPhone }, activity.row),
      view: rowSubject,
      emphasis: 'outline',
      picture: { type: 'handsOn', parts },
    };
  }
  if (type === 'mystery') return request(RULES, activity.number);
  if (type === 'practice')
    return request({ ...RULES, panelMember: activity.member, selected: { type: 'event', ref: activity.event } }, activity.event.id);
  if (type === 'scene' && (activity.task !== undefined || hasUnsafeSwitch)) {
    const needsDetails = hasUnsafeSwitch || PAPER_SCENES.includes(activity.task ?? '');
    return request({ ...NO_VIEWS, ...(needsDetails && { viewMode: 'detailed' }) }, activity.task);
  }
  if (type === 'grading' || hasUnsafeSwitch) return request({ viewMode: 'detailed' });
  return originOf(activity) === 'guided' ? request({}) : undefined;
}

function lessonRequests(lesson: LessonView, isPhone: boolean): readonly ViewRequest[] {
  const { key, phase, subject, isStoreNext, keptStoreMember, parts } = lesson;
  if (phase === 'handedOver') return [{ key: phase, opens: { ...NO_VIEWS, viewMode: 'simple' } }];
  const opens = { ...NEW_CLUSTER, ...NO_VIEWS };
  const isStore = subject?.region === 'store';
  if (phase === 'challenge')
    return [
      {
        key: `${key} challenge`,
        isolates: true,
        picture: { type: 'challenge' },
        opens: { ...opens, view: isStore ? 'store' : 'log' },
      },
    ];
  const isAtStop = phase === 'stop' || phase === 'takenOver';
  // Playback leaves the Store or a panel its room. A phone shows the cluster instead, except between two stops on the Store.
  const keepsRoom = isPhone ? isStore && (isStoreNext || phase === 'branch') : isStore || isPanel(subject?.region);
  const hasPrompt = parts.includes('prompt');
  const keptStore = !isPhone && keptStoreMember !== undefined && { view: 'store' as const, storeMember: keptStoreMember };
  const emphasis = lesson.hasOutline ? 'outline' : 'room';
  const stop: ViewRequest = {
    key,
    isolates: true,
    opens: { ...opens, ...keptStore, ...(!hasPrompt && { isConsoleOpen: false }) },
    // During playback, the Store draws the requests as they come.
    view:
      isStore && phase === 'playing'
        ? { ...subject, show: { view: 'store' as const, member: subject.show?.member ?? 0 } }
        : subject,
    emphasis: isAtStop || keepsRoom ? emphasis : undefined,
    picture: lessonPicture(lesson),
  };
  if (phase === 'stop' || phase === 'playing') return [stop];
  // In a branch, the views follow the student's commands.
  const released = { ...NO_STORE_CHOICES, selected: undefined, panelMember: 0, viewMode: 'simple' } as const;
  return [stop, { key: 'takenOver', isolates: true, opens: phase === 'branch' ? released : undefined }];
}

function lessonPicture({ phase, parts }: LessonView): RequestedPicture {
  // The clients show the results of the student's commands.
  if (phase === 'branch') return { type: 'handsOn', parts: [...parts, 'clients'] };
  if (phase === 'takenOver') return { type: 'stop', parts: [...parts, 'prompt', 'quickActions'] };
  // Until the student takes over, a quick action would look like the next step.
  return { type: 'stop', parts: parts.filter((part) => part !== 'quickActions') };
}

function challengeRequest({ text, draw, show, allowed }: RunChallenge, input: RequestInput): ViewRequest {
  const viewMode: ViewMode = draw === undefined || input.activity.type === 'grading' ? 'detailed' : 'simple';
  const view = subjectOf({ show: show && { view: isStoreDetails(show) ? 'store' : show } });
  const needsCluster = allowed.some((kind) => !STORE_ACTIONS.includes(kind));
  return {
    key: `challenge ${text.en}`,
    isolates: true,
    opens: {
      ...NEW_CLUSTER,
      // A lesson has already chosen the views for its challenge.
      ...(input.lesson === undefined && NO_VIEWS),
      viewMode,
      showsCluster: view?.region !== 'store' || needsCluster,
      // Such a challenge is solved by typing.
      ...(!needsCluster && !input.isPhone && { isConsoleOpen: true }),
      // By default the server log follows the leader, which would name it.
      ...(!input.disclosure.roles && { panelMember: 1 }),
      ...(isTimeView(show) && { view: show }),
    },
    view,
    emphasis: input.isPhone && view?.region === 'store' && !needsCluster ? 'outline' : undefined,
    picture: { type: 'challenge', parts: draw },
  };
}
