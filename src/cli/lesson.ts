/** `npm run lesson -- FILE`: compiles YAML lessons into run files that the page opens. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { compile, formatReport, LessonError, type ReportEntry } from '../compiler/index.ts';
import { CATALOG, describeUnknown, runWithChallenge } from '../lessons/index.ts';
import { UNSAFE_SWITCHES } from '../sim/index.ts';
import {
  type CompiledFile,
  catalogFile,
  compileDrill,
  compiledLabFile,
  compiledPath,
  compileLabRun,
  compileLesson,
  compileScene,
  lessonFile,
  readCatalog,
} from './lesson/compileBuiltIn.ts';
import { readLessonForRunFiles, toReadableRunFile } from './lesson/runFileLimits.ts';
import { invocationOf } from './shared/installation.ts';
import { reportUsageError, runCommand, UsageError } from './shared/parseArguments.ts';

const HELP = `usage: ${invocationOf('lesson')} [--help] FILE…
       ${invocationOf('lesson')} --ours [ID…]
       ${invocationOf('lesson')} --list [--json]

Checks and plays each lesson (docs/lesson-reference.md), prints what happened at each step, and writes NAME.etcdscope.json next to the
file, one for each scene, and NAME-challenge.etcdscope.json for a challenge. The page opens these files.

  --ours    compile the built-in lessons, drills and scenes in src/lessons/sources, or only those named (the lab's runs: lab)
  --list    list the built-in lessons, drills and scenes
  --json    with --list: print their ids as {"lessons": […], "drills": […], "scenes": […]}
  --help    print this help

Exit code: 1 if an expectation failed; 2 if a file is not a valid lesson or one of its commands cannot run.
`;

const known = { flags: ['ours', 'list', 'json'], values: [] };

process.exitCode = runCommand({ name: 'lesson', help: HELP, known }, process.argv.slice(2), ({ flags, operands }) => {
  if (flags.has('json') && !flags.has('list')) throw new UsageError('--json needs --list');
  if (flags.has('list')) {
    if (flags.has('ours') || operands.length > 0) throw new UsageError('--list takes no file and no --ours');
    process.stdout.write(formatCatalog(flags.has('json')));
    return 0;
  }
  if (!flags.has('ours') && operands.length === 0) throw new UsageError('which file?');
  void (flags.has('ours') ? compileBuiltIn(operands) : compileFiles(operands)).then(
    (hasFailure) => {
      process.exitCode = hasFailure ? 1 : 0;
    },
    (error: unknown) => {
      process.exitCode = reportUsageError('lesson', error instanceof LessonError ? new UsageError(error.message) : error);
    },
  );
  return 0;
});

/** @returns whether an expectation failed */
async function compileFiles(files: readonly string[]): Promise<boolean> {
  let hasFailure = false;
  for (const file of files) {
    const { scenes, challenge, report } = await compile(readLessonForRunFiles(file));
    process.stdout.write(formatReport(file, report));
    hasFailure ||= report.some(({ isFailure }) => isFailure);
    const stem = join(dirname(file), basename(file).replace(/\.ya?ml$/, ''));
    const runs = new Map(scenes.map((run, i) => [scenes.length === 1 ? '' : `-${i + 1}`, run]));
    if (challenge !== undefined) runs.set('-challenge', runWithChallenge(challenge));
    for (const [suffix, run] of runs) {
      const path = `${stem}${suffix}.etcdscope.json`;
      writeOutput(path, Buffer.from(toReadableRunFile(run, path), 'latin1'));
      console.log(`written: ${path}`);
    }
  }
  return hasFailure;
}

/**
 * @param only the ids to compile; empty for all
 * @returns whether an expectation failed
 */
async function compileBuiltIn(only: readonly string[]): Promise<boolean> {
  const catalog = readCatalog();
  const ids = [...catalog.lessons, ...catalog.drills, ...catalog.scenes, { id: 'lab' }].map(({ id }) => id);
  for (const id of only) if (!ids.includes(id)) throw new UsageError(describeUnknown('id', id, ids));
  const isChosen = ({ id }: { readonly id: string }) => only.length === 0 || only.includes(id);
  let hasFailure = false;
  const print = (id: string, report: readonly ReportEntry[]) => {
    process.stdout.write(formatReport(id, report));
    hasFailure ||= report.some(({ isFailure }) => isFailure);
  };
  const write = ({ path, text }: CompiledFile) => {
    mkdirSync(dirname(path), { recursive: true });
    writeOutput(path, text);
  };
  for (const { id } of catalog.lessons.filter(isChosen)) {
    const lesson = await compileLesson(id);
    print(id, lesson.compiled.report);
    write(lessonFile(lesson));
  }
  for (const [catalogEntries, compileOne] of [
    [catalog.drills, compileDrill],
    [catalog.scenes, compileScene],
  ] as const) {
    for (const { id } of catalogEntries.filter(isChosen)) {
      const { report, file } = await compileOne(id);
      print(id, report);
      write(file);
    }
  }
  if (isChosen({ id: 'lab' })) {
    const lab = await Promise.all(UNSAFE_SWITCHES.map(compileLabRun));
    for (const { id, compiled } of lab) print(id, compiled.report);
    writeOutput(compiledPath('lab.json'), compiledLabFile(lab));
  }
  write(catalogFile(catalog));
  return hasFailure;
}

/** Lists the compiled catalog, because an installed package has no sources. */
function formatCatalog(isJson: boolean): string {
  const groups = (['lessons', 'drills', 'scenes'] as const).map((name) => [name, CATALOG[name]] as const);
  if (isJson)
    return `${JSON.stringify(Object.fromEntries(groups.map(([name, catalogEntries]) => [name, catalogEntries.map(({ id }) => id)])))}\n`;
  return groups
    .map(
      ([name, catalogEntries]) => `${name}:\n${catalogEntries.map(({ id, title }) => `  ${id.padEnd(16)} ${title.en}\n`).join('')}`,
    )
    .join('');
}

function writeOutput(path: string, data: string | Buffer): void {
  try {
    writeFileSync(path, data);
  } catch (error) {
    throw new UsageError(`cannot write ${path}: ${error instanceof Error ? error.message : error}`);
  }
}
