/** Where a lesson continues after a reload, Undo or Back. */
import { expect, test } from 'vitest';
import { loadLesson } from '../../../../src/lessons/index.ts';
import { FREE } from '../../../../src/ui/core/stores/activity.ts';
import { type LessonState, placeOf, stateAt } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { decideResume, type ResumeFacts, resumeSource } from '../../../../src/ui/learn/lessons/player/resumeDecision.ts';

const loaded = stateAt(await loadLesson('L01'), undefined, 2, []);
const END = loaded.steps.length - 1;
const position = { ...placeOf(loaded), isAway: false };
const OLD = { version: { digest: 'old', questions: [] } };

function at(where: LessonState['where'], changes = {}) {
  const place = { ...position, ...changes };
  return { position: place, activity: { type: 'lesson', where, position: place } } as const;
}

const OTHER_RUN = { activity: FREE, isUnmodified: false };
const AWAY = { ...OTHER_RUN, position: { ...position, isAway: true } };

test.each<[string, Partial<ResumeFacts>, string]>([
  ['the scene is on the page', {}, 'enter between 2'],
  ['autosave has the scene before', { isUnmodified: false }, 'reopen between 2'],
  ['autosave has not reached the challenge', { position: { ...position, step: 'challenge' } }, `reopen between ${END}`],
  ['a branch', { ...at('branch'), isUnmodified: false }, 'enter branch 2'],
  ['the challenge of any version', at('challenge', OLD), `enter challenge ${END}`],
  ['a link', { cause: 'link' }, 'offer between 2'],
  ['a page with another run', AWAY, 'offer between 2'],
  ['the same after a later request', { ...AWAY, isSuperseded: true }, 'close'],
  ['Reset while the lesson loads', { ...OTHER_RUN, isSuperseded: true }, 'close'],
  ['a later request that is still loading', { isSuperseded: true }, 'enter between 2'],
  ['an unknown lesson', { loaded: undefined }, 'close'],
  ['an old scene', { ...at('step', OLD), isEdited: true }, 'reopen between 2'],
  ['an old branch', at('branch', OLD), 'offerUpdate between 2'],
  ['Undo', { cause: 'restore', isUnmodified: false }, 'enter step 2'],
  ['Undo to an old scene', { cause: 'restore', ...at('step', OLD) }, 'reopen between 2'],
  ['Undo to an old scene with work', { cause: 'restore', ...at('step', OLD), isEdited: true }, 'offerUpdate between 2'],
  ['Undo after starting homework over', { cause: 'restore', ...at('step', { step: 9 }) }, 'reopen between 2'],
  // The contents of `assigned` are never read.
  ['homework without a version', { ...at('branch', OLD), loaded: { ...loaded, assigned: {} as never } }, 'enter branch 2'],
  ['a file', at('step', { id: 'file' }), 'enter between 2'],
  ['a branch of a file', at('branch', { id: 'file' }), 'release'],
])('%s', (_, facts, expected) => {
  const decision = decideResume({
    cause: 'reload',
    ...at('step'),
    loaded,
    isUnmodified: true,
    isEdited: false,
    isSuperseded: false,
    ...facts,
  });
  expect('target' in decision ? `${decision.type} ${decision.target.where} ${decision.target.at}` : decision.type).toBe(expected);
});

test('a reload prefers the tab’s position, unless the run is of another lesson or a file', () => {
  const ofTab = { ...position, step: 3 };
  expect(resumeSource('reload', at('step').activity, ofTab)).toEqual({ cause: 'reload', position: ofTab });
  expect(resumeSource('restore', at('step').activity, ofTab)).toEqual({ cause: 'restore', position });
  expect(resumeSource('reload', at('step').activity, { ...ofTab, id: 'L02' })).toEqual({ cause: 'restore', position });
  expect(resumeSource('reload', at('step', { id: 'file' }).activity, { ...ofTab, id: 'file' }).cause).toBe('restore');
});
