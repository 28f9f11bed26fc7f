// Chooses the tests that a change can reach in a small project.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { affectedTests, buildGraph, changedFiles, readModules } from '../../../scripts/test/affectedTests.ts';

const MODULES = {
  'src/engine/index.ts': "export * from './raft.ts';",
  'src/ui/List.tsx': "import './List.css'; import type { Id } from '../engine/index.ts'; const label = 'data';",
  'src/lessons/catalog.ts': `const load = (id) => import(\`./compiled/\${id}.json\`);`,
  'src/cli/main.ts': "import '../engine/index.ts'; const type = '.css';",
  'scripts/check.ts': "readdirSync('src');",
  'tests/setup.ts': "import './reset.ts';",
  'tests/engine.test.ts': "import '../src/engine/index.ts';",
  'tests/list.test.tsx': "await import('../src/ui/List.tsx');",
  'tests/lessons.test.ts': "import '../src/lessons/catalog.ts'; readdirSync('data');",
  'tests/docs.test.ts': `readFileSync(\`\${name}.md\`); new URL('samples/', import.meta.url);`,
  'tests/command.test.ts': "import { spawn } from 'node:child_process';",
};
const ALL = ['engine', 'list', 'lessons', 'docs', 'command'];

test.each([
  ['a module, also as part of a command, but not for its types', 'src/engine/raft.ts', ['engine', 'command']],
  ['a style sheet of a lazy-loaded module', 'src/ui/List.css', ['list']],
  ['a file that a computed import may load', 'src/lessons/compiled/new.json', ['lessons']],
  ['a file in a folder that a test reads', 'data/more/a.yaml', ['lessons']],
  ['a file in a folder beside a test', 'tests/samples/a.txt', ['docs']],
  ['a file that a computed path may name', 'manual/a.md', ['docs']],
  ['a test', 'tests/engine.test.ts', ['engine']],
  ['a snapshot', 'tests/__snapshots__/engine.test.ts.snap', ['engine']],
  ['a module that no test imports', 'src/ui/Unused.tsx', []],
  ['an import of the set-up', 'tests/reset.ts', ALL],
  ['the configuration', 'vitest.config.ts', ALL],
  ['a file that nothing names', 'unknown.bin', ALL],
  ['a file that only a scan of all sources reads', 'src/unknown.bin', ALL],
])('a change of %s', (_, file, expected) => {
  const tests = affectedTests(buildGraph(new Map(Object.entries(MODULES))), [file]);
  expect(tests.map((path) => basename(path).split('.')[0])).toEqual(expected);
});

test('edited, renamed, deleted and new files have changed, and ignored files have not', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'etcdscope-affected-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.org', ...args], {
      cwd,
      env: { PATH: process.env.PATH },
      stdio: 'pipe',
    });
  for (const file of ['same.ts', 'edited.ts', 'old.ts', 'deleted.ts']) writeFileSync(join(cwd, file), file);
  writeFileSync(join(cwd, '.gitignore'), 'ignored.ts');
  git('init');
  git('add', '.');
  git('commit', '-m', 'first');
  git('mv', 'old.ts', 'renamed.ts');
  git('commit', '-m', 'second');
  for (const file of ['edited.ts', '新 file.ts', 'ignored.ts']) writeFileSync(join(cwd, file), '');
  rmSync(join(cwd, 'deleted.ts'));

  expect(changedFiles(cwd, 'HEAD')).toEqual(['deleted.ts', 'edited.ts', '新 file.ts']);
  expect(changedFiles(cwd, 'HEAD~')).toEqual(['deleted.ts', 'edited.ts', 'old.ts', 'renamed.ts', '新 file.ts']);
  expect([...readModules(cwd).keys()].sort()).toEqual(['edited.ts', 'renamed.ts', 'same.ts', '新 file.ts']);
  expect(() => changedFiles(cwd, 'nowhere')).toThrow('nowhere');
});
