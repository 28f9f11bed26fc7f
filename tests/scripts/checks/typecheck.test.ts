/**
 * Compiles small generated trees with the project's tsconfig files: APIs that a layer may not use must not compile there.
 *
 * @module-tag long
 */
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { PROJECTS, typecheck } from '../../../scripts/checks/typecheck.ts';

let root: string;

beforeAll(() => {
  root = mkdtempSync(join(tmpdir(), 'etcdscope-types-'));
  for (const file of ['tsconfig.base.json', ...PROJECTS.map((project) => project.file)]) cpSync(file, join(root, file));
  symlinkSync(join(process.cwd(), 'node_modules'), join(root, 'node_modules'), 'junction');
});

afterAll(() => rmSync(root, { recursive: true }));

/** A generated file: its folder in `src`, its text, and the codes of the errors that it must cause. */
type Case = readonly [folder: string, text: string, ...errors: unknown[]];

/** Compiles all cases at once, because starting the compiler is the main cost. */
function expectErrors(project: string, cases: readonly Case[]): void {
  for (const [i, [folder, text]] of cases.entries()) {
    mkdirSync(join(root, 'src', folder), { recursive: true });
    writeFileSync(join(root, 'src', folder, `planted${i}.ts`), `${text}\n`);
  }
  const { code, output } = typecheck(root, project);
  rmSync(join(root, 'src'), { recursive: true });
  const errorsOf = (i: number) =>
    [...output.matchAll(new RegExp(`planted${i}\\.ts.*?error (TS\\d+)`, 'g'))].map(([, error]) => error);
  expect(cases.map(([folder, text], i) => [folder, text, ...errorsOf(i)])).toEqual(cases);
  expect(code).not.toBe(0);
}

const CANNOT_FIND_NAME = expect.stringMatching(/^TS2(304|552|580|584|591)$/);
const PLATFORM_CALLS = [
  'setTimeout(() => undefined, 1);',
  'console.log(1);',
  'window.close();',
  'process.exit();',
  'new TextEncoder();',
];

it('lets a pure layer use the language, but neither browser APIs nor Node', () => {
  expectErrors('tsconfig.pure.json', [
    ['engine/raft', 'export const x = new Map<string, number>().size;'],
    ...['engine/raft', 'lessons'].flatMap((folder) => PLATFORM_CALLS.map((call): Case => [folder, call, CANNOT_FIND_NAME])),
  ]);
});

it('lets ui, workers and live use browser APIs but not Node', () => {
  expectErrors(
    'tsconfig.dom.json',
    ['ui', 'workers', 'live'].flatMap((folder): Case[] => [
      [folder, 'window.setTimeout(() => undefined, 1);'],
      [folder, 'process.exit();', CANNOT_FIND_NAME],
    ]),
  );
});

it('lets cli use Node but not browser APIs', () => {
  expectErrors('tsconfig.cli.json', [
    ['cli', 'process.stdout.write("");'],
    ['cli', 'document.title = "";', CANNOT_FIND_NAME],
  ]);
});

it('is strict about missing indexes, undefined in optional fields, enums, and types imported as values', () => {
  expectErrors('tsconfig.pure.json', [
    ['sim', 'export type T = number;'],
    ['sim', 'export const x: number = [1][0];', 'TS2322'],
    ['sim', 'export const x: { a?: number } = { a: undefined };', 'TS2375'],
    ['sim', 'export enum Role { Leader }', 'TS1294'],
    ['sim', "import { T } from './planted0.ts';\nexport const x: T = 1;", 'TS1484'],
  ]);
});
