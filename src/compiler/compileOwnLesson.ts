/** Compiles a teacher's lesson for the page, as a built-in lesson is compiled, and returns its mistakes instead of throwing. */
import { hexEncode, sha256, utf8Encode } from '../base/index.ts';
import type { Lesson } from '../lessons/index.ts';
import { type JsonObject, MAX_SCENES, type SavedRun, writeRun } from '../runs/index.ts';
import { assembleLesson } from './assembleLesson.ts';
import { compile } from './compile.ts';
import { LessonError } from './lessonError.ts';
import { type LessonSource, readSource, runTitle, type SceneSource } from './readLessonFile.ts';
import type { AdvanceHook } from './scenePlayer.ts';
import { isTooLarge, TOO_LARGE } from './sourceText.ts';
import { readRunPart } from './validateRunFields.ts';

export interface LessonProblem {
  /** From 1, in the given text. */
  readonly line: number;
  readonly message: string;
}

export interface CompileResult {
  /** Undefined if there is any problem. */
  readonly lesson: Lesson | undefined;
  /** In place of `lesson`, if all problems are failed checks, such as an `expect`. Only the editor may play it. */
  readonly preview?: Lesson;
  readonly problems: readonly LessonProblem[];
  /** The first line of each of the player's steps, without the ending. Empty without a lesson or a preview. */
  readonly stepLines: readonly number[];
  /** The limit that the source exceeds. `problems` describes it too. */
  readonly refusal?: 'size' | 'time';
}

export async function compileOwnLesson(text: string, beforeAdvance?: AdvanceHook): Promise<CompileResult> {
  if (isTooLarge(text)) return { ...failure([{ line: 1, message: TOO_LARGE }]), refusal: 'size' };
  let problems: readonly LessonProblem[] = [];
  try {
    const source = readSource(text, '');
    source.scenes[MAX_SCENES]?.node.fail(`a lesson can have at most ${MAX_SCENES} scenes`);
    const stepLines = source.scenes.flatMap(stepLinesOf);
    if (stepLines.length === 0) source.node.failAt(['steps'], 'the lesson has no stop: add a say or an ask');
    const compiled = await compile(source, true, { isQuiet: true, acceptsAnyLogs: true, ...(beforeAdvance && { beforeAdvance }) });
    problems = compiled.report.filter(({ isFailure }) => isFailure).map(({ line, text: message }) => ({ line, message }));
    // Reading each run back applies the limits of the run format, so a lesson that plays here can also be stored and shared.
    const reread = (run: SavedRun) => readRunPart(source.node, writeRun(run) as JsonObject, 0); // a run is written as an object
    const lesson = assembleLesson(`own:${source.id ?? titleDigest(source)}`, source, compiled, reread);
    return problems.length === 0 ? { lesson, problems, stepLines } : { lesson: undefined, preview: lesson, problems, stepLines };
  } catch (error) {
    if (error instanceof LessonError) return failure([...problems, { line: error.line, message: error.reason }]);
    throw error;
  }
}

function failure(problems: readonly LessonProblem[]): CompileResult {
  return { lesson: undefined, problems, stepLines: [] };
}

function titleDigest({ title }: LessonSource): string {
  return hexEncode(sha256(utf8Encode(runTitle(title).normalize())).slice(0, 6));
}

/** A question without a reveal is explained in the step after it, which gets the same line. */
function stepLinesOf({ steps }: SceneSource): readonly number[] {
  const lines: number[] = [];
  let hasReveal = false;
  for (const step of steps.toReversed()) {
    if (step.type !== 'mark' && step.type !== 'reveal') continue;
    lines.push(step.node.line);
    if (step.type === 'reveal') hasReveal = true;
    else if (step.mark.type === 'question') {
      if (!hasReveal) lines.push(step.node.line);
      hasReveal = false;
    }
  }
  return lines.reverse();
}
