/** Reads the activity of a stored run. */
import { type Activity, FREE, GUIDED_RUN } from '../core/stores/activity.ts';
import { object } from './parsers.ts';
import { WEB_STORAGE } from './storage.ts';

type Fields = Readonly<Record<string, unknown>>;

const legacyTutorialRow = WEB_STORAGE.legacyTutorialRow.open(object);

const fieldsOf = (value: unknown): Fields => ({ ...(typeof value === 'object' ? value : {}) });
const isInteger = Number.isSafeInteger;

const isLessonPlace = ({ id, step, chosen }: Fields): boolean =>
  typeof id === 'string' && isInteger(step) && Array.isArray(chosen) && chosen.every(Array.isArray);

const VALIDATORS: Readonly<Record<Activity['type'], (activity: Fields) => boolean>> = {
  free: () => true,
  scene: ({ task }) => task === undefined || typeof task === 'string',
  lesson: ({ where, position }) =>
    ['step', 'between', 'branch', 'challenge'].some((each) => each === where) &&
    (position === undefined || isLessonPlace(fieldsOf(position))),
  tutorial: ({ row }) => isInteger(row),
  guided: () => true,
  practice: ({ member, event }) => isInteger(member) && typeof fieldsOf(event).id === 'string' && isInteger(fieldsOf(event).at),
  mystery: ({ number, status }) => isInteger(number) && ['open', 'solved', 'givenUp'].some((each) => each === status),
  grading: ({ submission, item }) => typeof submission === 'string' && isInteger(item),
};

/** False also for an activity that a later release has added. */
export function isActivity(stored: unknown): stored is Activity {
  const fields = fieldsOf(stored);
  return Object.entries(VALIDATORS).some(([type, isValid]) => type === fields.type && isValid(fields));
}

/** The fields that release 0.3.0 and earlier stored in place of the activity. */
export interface ActivityFlags {
  readonly isGuided?: boolean;
  readonly isScene?: boolean;
  readonly sceneTask?: string | undefined;
}

/** @param tabRunId the run's id, if it is this tab's run, whose lesson and tutorial row were in sessionStorage */
export function migrateActivity({ isGuided, isScene, sceneTask }: ActivityFlags, tabRunId?: string): Activity {
  if (!isGuided) return isScene ? { type: 'scene', task: sceneTask } : FREE;
  if (tabRunId === undefined) return GUIDED_RUN;
  const { run, row } = legacyTutorialRow.read() ?? {};
  const { step, isAway } = WEB_STORAGE.legacyLesson.read() ?? {};
  const tutorialRow = run === tabRunId ? row : undefined;
  const where = isAway ? 'branch' : step === 'challenge' ? 'challenge' : 'between';
  const activity = step === undefined ? { type: 'tutorial', row: tutorialRow } : { type: 'lesson', where };
  return isActivity(activity) ? activity : GUIDED_RUN;
}
