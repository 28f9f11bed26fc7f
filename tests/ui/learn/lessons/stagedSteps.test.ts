/** Reveals, the actions of buttons, and the speed between steps. */
import { expect, test } from 'vitest';
import { loadLesson } from '../../../../src/lessons/index.ts';
import type { Mark } from '../../../../src/runs/index.ts';
import { matchersOf } from '../../../../src/ui/core/actions/stepAction.ts';
import { withoutTexts } from '../../../../src/ui/learn/lessons/player/assignedLesson.ts';
import { answerAt, buttonOf } from '../../../../src/ui/learn/lessons/player/lessonState.ts';
import { stepsOf, subjectAt } from '../../../../src/ui/learn/lessons/player/steps.ts';
import { catchUpSpeed } from '../../../../src/ui/learn/lessons/speedUp.ts';
import { nextAnnotationTime } from '../../../../src/workers/mainThread/annotationStops.ts';

test('a reveal has its own moment, subject and button, after the captions before it', async () => {
  const marks: Mark[] = [
    { type: 'question', at: 10, text: '?', of: 'n1', answers: [], reveal: { at: 30, of: 'log', button: 'Heal' } },
    { type: 'caption', at: 20, text: 'meanwhile' },
    { type: 'caption', at: 40, text: 'after', show: { view: 'store' } },
  ];
  const lesson = await loadLesson('L01');
  const scenes = lesson.scenes.slice(0, 1).map((scene) => ({ ...scene, marks }));
  const steps = stepsOf({ scenes });
  expect(steps.map(({ type, at }) => `${type} ${at}`)).toEqual(['ask 10', 'caption 20', 'explain 30', 'caption 40', 'end 40']);
  expect(subjectAt(steps, 2)?.region).toBe('log');
  expect(buttonOf({ steps, at: 2, where: 'step' })).toBe('Heal');
  expect(buttonOf({ steps, at: 2, where: 'step', reviewed: 0 })).toBeUndefined();
  expect(buttonOf({ steps, at: 0, where: 'step' })).toBeUndefined();
  expect(answerAt({ steps, at: 2, chosen: new Map([[0, 1]]) })).toBe(1);
  expect(nextAnnotationTime(marks, 20)).toBe(30);
  expect(
    scenes.map((scene) => nextAnnotationTime(withoutTexts(scene, lesson).marks, 20)),
    'in an assignment',
  ).toEqual([30]);
});

test('only the same action on the same member or link counts as the step’s', () => {
  const crash = matchersOf({ type: 'crash', member: 1 });
  expect([crash.stop?.(1), crash.stop?.(2), crash.pause?.(1), crash.putNext?.()]).toEqual([true, false, false, false]);
  const cut = matchersOf({ type: 'cut', cause: 'isolate:2', links: [[2, 1]] });
  expect([cut.isolate?.(2), cut.cutLink?.(1, 2)]).toEqual([true, true]);
  expect([cut.isolate?.(1), cut.cutLink?.(1, 3), cut.healLink?.(1, 2)]).toEqual([false, false, false]);
});

test('playback does not wait for heartbeats that are not drawn', () => {
  expect(catchUpSpeed(0, 6_000_000, false)).toBe(3);
  expect(catchUpSpeed(0, 6_000_000, true)).toBeUndefined();
  expect(catchUpSpeed(3_000, 6_000_000, true)).toBe(5);
});
