/** Joins a lesson's texts and its compiled runs. */
import type { Challenge, Lesson } from '../lessons/index.ts';
import type { SavedRun } from '../runs/index.ts';
import type { Compiled } from './compile.ts';
import type { LessonSource } from './readLessonFile.ts';

interface LessonWith<Run> extends Omit<Lesson, 'scenes' | 'challenge'> {
  readonly scenes: readonly Run[];
  readonly challenge?: Omit<Challenge, 'run'> & { readonly run: Run };
}

export function assembleLesson<Run>(
  id: string,
  source: LessonSource,
  { scenes, challenge }: Compiled,
  convert: (run: SavedRun) => Run,
): LessonWith<Run> {
  const { chapter, minutes, title, look, summary } = source;
  return {
    id,
    chapter,
    minutes,
    title,
    ...(look && { look }),
    ...(summary && { summary }),
    ...(source.try && { try: source.try }),
    scenes: scenes.map((run) => convert(run)),
    ...(challenge && { challenge: { ...challenge, run: convert(challenge.run) } }),
  };
}
