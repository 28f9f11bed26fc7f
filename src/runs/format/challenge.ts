/** The shape of a run's challenge. Its conditions are checked by `src/lessons`. */
import { MILLISECOND, SECOND } from '../../sim/index.ts';
import {
  ACTION_KINDS,
  type BilingualText,
  DEFAULT_ACTION_KINDS,
  type Miss,
  QUICK_ACTIONS,
  type Runbook,
  type RunbookStep,
  type RunChallenge,
} from '../model/challenge.ts';
import {
  DEFAULT_CHALLENGE_LIMIT,
  MAX_CHALLENGE_LIMIT,
  MAX_COMMANDS_LENGTH,
  MAX_CONDITION_LENGTH,
  MAX_HINTS,
} from '../model/limits.ts';
import type { FormatVersion } from '../model/savedRun.ts';
import { VIEW_NAMES } from '../model/shownView.ts';
import { MOMENT } from '../notation/sharedShapes.ts';
import { fieldsIf, list, optional, record, required, withDefault } from '../validation/containers.ts';
import { flag, pattern, scaled, text, word } from '../validation/scalars.ts';
import type { Shape } from '../validation/shape.ts';
import { LOCALIZED_TEXT, partsShape, subjectName } from './annotations.ts';

/** In a file, the setup is the journal before `at`. */
export type ChallengeFields = Omit<RunChallenge, 'setup'>;

/** A single text stands for both languages. */
export const BILINGUAL_TEXT: Shape<BilingualText> = {
  ...LOCALIZED_TEXT,
  read(json) {
    const localized = LOCALIZED_TEXT.read(json);
    return typeof localized === 'string' ? { en: localized, zh: localized } : localized;
  },
  write: (bilingual) => LOCALIZED_TEXT.write(bilingual.en === bilingual.zh ? bilingual.en : bilingual),
};
const CONDITION = text(MAX_CONDITION_LENGTH);
const MISS = record<Miss>({ when: required(CONDITION), text: required(BILINGUAL_TEXT) });
const RUNBOOK_STEP = record<RunbookStep>({
  text: required(BILINGUAL_TEXT),
  warning: optional(BILINGUAL_TEXT, 'Shown before the commands'),
  commands: optional(text(MAX_COMMANDS_LENGTH), 'Lines for a real shell'),
});
/** ASCII only and without user info, so that the host which the page shows is the one that opens. */
const HTTPS_URL = /^https:\/\/[A-Za-z0-9.-]{1,253}(:[0-9]{1,5})?([/?#][!-~]{0,2000})?$/;
export const RUNBOOK = record<Runbook>({
  clues: withDefault(list(BILINGUAL_TEXT, { most: MAX_HINTS }), [], 'The observations that identify the cause'),
  steps: required(list(RUNBOOK_STEP, { most: MAX_HINTS })),
  guide: optional(pattern('httpsUrl', HTTPS_URL), 'A link to further documentation'),
});

/** Unknown fields are refused, because ignoring a misspelled rule would change the verdict. */
export function challengeShape(version: FormatVersion): Shape<ChallengeFields> {
  const kinds = version >= 5 ? ACTION_KINDS : DEFAULT_ACTION_KINDS;
  return record<ChallengeFields>({
    at: required(MOMENT, 'When an attempt starts, in seconds'),
    text: required(BILINGUAL_TEXT, 'The task'),
    story: optional(BILINGUAL_TEXT, 'An incident report, shown before the task'),
    why: optional(BILINGUAL_TEXT, 'Shown when the challenge is passed'),
    show: optional(subjectName(VIEW_NAMES, version), 'The view to open'),
    ...fieldsIf(version >= 4, {
      draw: optional(partsShape(version), 'The parts of the picture that the task is about'),
      hiddenActions: optional(list(word(...QUICK_ACTIONS), { most: QUICK_ACTIONS.length }), 'Quick actions that are not offered'),
      manual: optional(flag, 'The page does not wipe, restore or start members for the user'),
      runbook: optional(RUNBOOK, 'The procedure on a real cluster, shown at the end'),
    }),
    goal: required(CONDITION, 'The condition to make true'),
    always: optional(CONDITION, 'A condition that must hold throughout'),
    impossibleAfter: optional(CONDITION, 'For a goal that cannot be reached: when the user has tried enough'),
    allowed: withDefault(list(word(...kinds), { most: kinds.length }), DEFAULT_ACTION_KINDS, 'The allowed kinds of actions'),
    limit: withDefault(
      scaled(SECOND, MILLISECOND, MAX_CHALLENGE_LIMIT),
      DEFAULT_CHALLENGE_LIMIT,
      'The longest attempt, in seconds',
    ),
    hints: withDefault(list(BILINGUAL_TEXT, { most: MAX_HINTS }), [], 'Shown one by one on request'),
    missed: withDefault(list(MISS, { most: MAX_HINTS }), [], 'Feedback while the goal is not reached'),
  });
}

/** The oldest version that can express the challenge. */
export function challengeVersionOf({ show, draw, hiddenActions, manual, runbook, allowed }: ChallengeFields): FormatVersion {
  if (allowed.includes('first')) return 5;
  if ((draw ?? hiddenActions ?? manual ?? runbook) !== undefined) return 4;
  return show === 'store' ? 3 : 2;
}
