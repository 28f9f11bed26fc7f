/** `npm run lesson -- FILE`: compiles YAML lessons into run files that the page opens. */
import { writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { runWithChallenge } from '../lessons/index.ts';
import { writeRunFile } from '../runs/index.ts';
import { UNSAFE_SWITCHES } from '../sim/index.ts';
import { compile } from './lesson/compile.ts';
import {
  compiledFiles,
  compiledLabFile,
  compiledPath,
  compileLabRun,
  compileLesson,
  compileScene,
  LESSON_IDS,
  SCENE_IDS,
} from './lesson/compileBuiltIn.ts';
import { readSource } from './lesson/readLessonFile.ts';
import { formatReport } from './lesson/report.ts';
import { invocationOf } from './shared/installation.ts';
import { readTextFile, reportUsageError, runCommand, UsageError } from './shared/parseArguments.ts';

const HELP = `usage: ${invocationOf('lesson')} [--help] FILE…
       ${invocationOf('lesson')} --ours

Checks and plays each lesson (docs/lessons.md), prints what happened at each step, and writes NAME.etcdscope.json next to the
file, one for each scene, and NAME-challenge.etcdscope.json for a challenge. The page opens these files.

  --ours    compile the built-in lessons in src/lessons/sources
  --help    print this help

Exit code: 1 if an expectation failed; 2 if a file is not a valid lesson or one of its commands cannot run.
`;

const known = { flags: ['ours'], values: [] };

process.exitCode = runCommand({ name: 'lesson', help: HELP, known }, process.argv.slice(2), ({ flags, operands }) => {
  if (!flags.has('ours') && operands.length === 0) throw new UsageError('which file?');
  void (flags.has('ours') ? compileBuiltIn() : compileFiles(operands)).then(
    (hasFailure) => {
      process.exitCode = hasFailure ? 1 : 0;
    },
    (error: unknown) => {
      process.exitCode = reportUsageError('lesson', error);
    },
  );
  return 0;
});

/** @returns whether an expectation failed */
async function compileFiles(files: readonly string[]): Promise<boolean> {
  let hasFailure = false;
  for (const file of files) {
    const { scenes, challenge, report } = await compile(readSource(readTextFile(file), file));
    process.stdout.write(formatReport(file, report));
    hasFailure ||= report.some(({ isFailure }) => isFailure);
    const stem = join(dirname(file), basename(file).replace(/\.ya?ml$/, ''));
    const runs = new Map(scenes.map((run, i) => [scenes.length === 1 ? '' : `-${i + 1}`, run]));
    if (challenge !== undefined) runs.set('-challenge', runWithChallenge(challenge));
    for (const [suffix, run] of runs) {
      const path = `${stem}${suffix}.etcdscope.json`;
      writeOutput(path, Buffer.from(writeRunFile(run), 'latin1'));
      console.log(`written: ${path}`);
    }
  }
  return hasFailure;
}

/** @returns whether an expectation failed */
async function compileBuiltIn(): Promise<boolean> {
  const lessons = await Promise.all(LESSON_IDS.map(compileLesson));
  const scenes = await Promise.all(SCENE_IDS.map(compileScene));
  for (const [name, text] of compiledFiles(lessons, scenes)) writeOutput(compiledPath(name), text);
  const lab = await Promise.all(UNSAFE_SWITCHES.map(compileLabRun));
  writeOutput(compiledPath('lab.json'), compiledLabFile(lab));
  const results = [...[...lessons, ...lab].map(({ id, compiled: { report } }) => ({ id, report })), ...scenes];
  for (const { id, report } of results) process.stdout.write(formatReport(id, report));
  return results.some(({ report }) => report.some(({ isFailure }) => isFailure));
}

function writeOutput(path: string, data: string | Buffer): void {
  try {
    writeFileSync(path, data);
  } catch (error) {
    throw new UsageError(`cannot write ${path}: ${error instanceof Error ? error.message : error}`);
  }
}
