/**
 * Lessons for browser tests. A test that names a lesson's texts, times or controls uses a released version, which never changes.
 */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { type CompiledLesson, readLesson } from '../../src/lessons/load.ts';
import type { Catalog, Lesson } from '../../src/lessons/types.ts';
import { writeRun } from '../../src/runs/index.ts';
import { versionOf } from '../../src/ui/learn/lessons/player/lessonVersion.ts';
import type { LessonProgress } from '../../src/ui/persistence/courseProgress.ts';
import { releasedLesson } from '../released/course.ts';
import { openFromCatalog } from './navigation.ts';

export const { lessons: LESSONS, drills: DRILLS }: Catalog = JSON.parse(readFileSync('src/lessons/compiled/heads.json', 'utf8'));

export function builtInLesson(id: string): Lesson {
  return readLesson(JSON.parse(readFileSync(`src/lessons/compiled/lessons/${id}.json`, 'utf8')));
}

/** Replaces the chunk of a built-in lesson. Call it before the page first loads that lesson. */
export async function serveLesson(page: Page, lesson: CompiledLesson): Promise<void> {
  const body = `export default ${JSON.stringify(lesson)}`;
  await page.route(`**/assets/${lesson.id}-*.js`, (route) => route.fulfill({ contentType: 'text/javascript', body }));
}

export async function serveReleasedLesson(page: Page, id: string): Promise<void> {
  const { scenes, challenge, ...rest } = releasedLesson(id);
  await serveLesson(page, {
    ...rest,
    scenes: scenes.map((scene) => writeRun(scene)),
    challenge: { ...challenge, run: writeRun(challenge.run) },
  });
}

/** Opens a lesson from Learn as if the user had left off at this step, which saves playing the steps before it. */
export async function continueLessonAt(page: Page, lesson: Lesson, step: number): Promise<void> {
  const progress: LessonProgress = { step, version: versionOf(lesson), isDone: false, isMet: false };
  await page.evaluate((json) => localStorage.setItem('etcdscope.lessons.1', json), JSON.stringify({ [lesson.id]: progress }));
  await openFromCatalog(page, lesson.id);
  await page.locator(`[data-lesson="${lesson.id}"][data-step="${step}"]`).waitFor({ state: 'attached' });
}

/** Runs in the page: answers questions and skips playback until the step is shown. */
export async function walkTo({ id, at }: { id: string; at: number }): Promise<void> {
  const position = (): DOMStringMap => document.querySelector<HTMLElement>('[data-lesson][data-step]')?.dataset ?? {};
  const isPlaying = () => position().where === 'between' && window.etcdscope?.run().state().playing;
  const press = () =>
    (
      document.querySelector<HTMLElement>('[data-answer], [data-action="skipToExplanation"]') ??
      document.querySelector<HTMLElement>('[data-action="nextInLesson"]')
    )?.click();
  for (;;) {
    await window.etcdscope?.whenIdle();
    const { lesson, step, where } = position();
    if (lesson !== id) continue;
    if (where === 'step' && Number(step) >= at) return;
    if (where === 'step') {
      press();
      // One task renders the button that skips, without waiting for frames of the playback.
      await new Promise((resolve) => setTimeout(resolve));
    }
    if (isPlaying()) press();
  }
}

/** Runs in the page: skips playback until the step is shown. Unlike {@link walkTo}, it never leaves a stop. */
export async function skipPlaybackTo(at: number): Promise<void> {
  while (document.querySelector(`[data-lesson][data-step="${at}"]:not([data-where="between"])`) === null) {
    if (document.querySelector('[data-where="between"]') && window.etcdscope?.run().state().playing)
      (
        document.querySelector<HTMLElement>('[data-action="skipToExplanation"]') ??
        document.querySelector<HTMLElement>('[data-action="nextInLesson"]')
      )?.click();
    await window.etcdscope?.whenIdle();
  }
}
