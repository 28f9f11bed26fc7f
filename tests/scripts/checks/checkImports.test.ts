/**
 * Plants one violation after another in a small tree and asserts that the import check names file, line and reason.
 *
 * @module-tag long
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { checkTree } from '../../../scripts/checks/checkImports.ts';
import { LAYERS } from '../../../scripts/checks/layers.ts';

let root: string;

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'etcdscope-imports-'));
  for (const { folder } of LAYERS) {
    write(`src/${folder}/README.md`, 'a folder\n');
    write(`src/${folder}/index.ts`, 'export const entry = 1;\n');
    write(`src/${folder}/inner.ts`, 'export const inner = 1;\n');
  }
  for (const module of ['api/index', 'api/errors', 'member']) write(`src/engine/server/${module}.ts`, 'export const x = 1;\n');
  write('src/view/explainHeadline.ts', 'export const x = 1;\n');
});

afterEach(() => rmSync(root, { recursive: true }));

function write(file: string, text: string): void {
  mkdirSync(dirname(join(root, file)), { recursive: true });
  writeFileSync(join(root, file), text);
}

/** The violations, formatted as the check prints them. */
function violations(): string[] {
  return checkTree(root).violations.map(({ file, line, why }) => `${file}:${line} ${why}`);
}

describe('type names', () => {
  it('reports an exported type whose name another file exports, but not a local type or a re-export', () => {
    write('src/base/inner.ts', 'export interface Step {}\n');
    write('src/base/index.ts', "export type { Step } from './inner.ts';\n");
    write('src/sim/inner.ts', 'type Step = 1;\nexport const step: Step = 1;\n');
    write('src/view/inner.ts', '\nexport type Step = 1;\n');
    expect(violations()).toEqual(['src/view/inner.ts:2 exports the type Step, as src/base/inner.ts does: give it a distinct name']);
  });
});

describe('layers', () => {
  it('finds nothing in a clean tree, and counts every file', () => {
    expect(checkTree(root)).toEqual({ files: LAYERS.length * 2 + 4, violations: [] });
  });

  it.each([
    ['ui', '../workers/index.ts'],
    ['workers', '../engine/server/index.ts'],
    ['i18n', '../view/explainHeadline.ts'],
    ['i18n', '../engine/server/api/errors.ts'],
    ['console', '../engine/server/api/index.ts'],
    ['view', '../engine/raft/index.ts'],
    ['sim', '../engine/kv/index.ts'],
    ['engine/server', '../raft/index.ts'],
    ['engine/raft', '../../base/index.ts'],
    ['cli', '../sim/index.ts'],
  ])('lets %s import %s', (folder, specifier) => {
    write(`src/${folder}/planted.ts`, `import * as other from '${specifier}';\n`);
    expect(violations()).toEqual([]);
  });

  it.each([
    ['engine/raft', '../kv/index.ts', 'engine/raft must not import engine/kv: layers of equal rank are independent'],
    ['engine/kv', '../raft/index.ts', 'engine/kv must not import engine/raft: layers of equal rank are independent'],
    ['engine/raft', '../server/index.ts', 'engine/raft must not import engine/server: imports point down'],
    ['sim', '../view/index.ts', 'sim must not import view: imports point down'],
    ['base', '../sim/index.ts', 'base must not import sim: imports point down'],
    ['ui', '../sim/index.ts', 'ui must not import sim'],
    ['ui', '../engine/raft/index.ts', 'ui must not import engine/raft'],
    ['cli', '../ui/index.ts', 'cli must not import ui'],
    ['sim', '../cli/index.ts', 'sim must not import cli'],
    ['view', '../sim/inner.ts', 'imports an internal module of sim: import its index.ts'],
    [
      'console',
      '../engine/server/member.ts',
      'from engine/server, console may import only api/index, api/errors, codec/descriptor, codec/messages, codec/encode, codec/decode, codec/messageSize, codec/annotate',
    ],
    ['i18n', '../engine/server/api/index.ts', 'from engine/server, i18n may import only api/errors'],
    ['i18n', '../view/inner.ts', 'from view, i18n may import only explainHeadline'],
    ['sim', './missing.ts', 'imports ./missing.ts, which does not exist (include the file extension)'],
    ['sim', './inner', 'imports ./inner, which does not exist (include the file extension)'],
    ['sim', 'react', 'sim must not import react'],
    ['view', 'node:fs', 'view must not import node:fs'],
  ])('does not let %s import %s', (folder, specifier, why) => {
    write(`src/${folder}/planted.ts`, `// one line\nimport * as other from '${specifier}';\n`);
    expect(violations()).toEqual([`src/${folder}/planted.ts:2 ${why}`]);
  });

  it.each([
    "import type { x } from '../sim/index.ts';",
    "export { entry } from '../sim/index.ts';",
    "export * from '../sim/index.ts';",
    "void import('../sim/index.ts');",
    "export type T = import('../sim/index.ts').T;",
    "export const worker = new Worker(new URL('../sim/index.ts', import.meta.url));",
  ])('detects every form of import: %s', (statement) => {
    write('src/ui/planted.ts', `${statement}\n`);
    expect(violations()).toEqual(['src/ui/planted.ts:1 ui must not import sim']);
  });

  it('ignores imports in comments and strings', () => {
    write('src/ui/planted.ts', "// import '../sim/index.ts';\nexport const text = \"import '../sim/index.ts'\";\n");
    expect(violations()).toEqual([]);
  });

  it('requires every folder to be in the layer table and to have a README', () => {
    write('src/extra/index.ts', '');
    rmSync(join(root, 'src/sim/README.md'));
    expect(violations()).toEqual([
      'src/extra/index.ts:1 is in no layer of scripts/checks/layers.ts',
      'src/sim:1 has no README.md with its purpose, its import limits and where to start',
    ]);
  });
});

describe('cycles', () => {
  it('reports the files of a cycle once', () => {
    write('src/sim/a.ts', "import './b.ts';\n");
    write('src/sim/b.ts', "\nimport type { c } from './c.ts';\n");
    write('src/sim/c.ts', "\n\nexport * from './a.ts';\n");
    expect(violations()).toEqual(['src/sim/c.ts:3 closes a cycle: src/sim/a.ts → src/sim/b.ts → src/sim/c.ts → src/sim/a.ts']);
  });

  it('counts a file that imports itself', () => {
    write('src/sim/a.ts', "import './a.ts';\n");
    expect(violations()).toEqual(['src/sim/a.ts:1 closes a cycle: src/sim/a.ts → src/sim/a.ts']);
  });

  it('allows a worker to spawn its own entry', () => {
    write('src/workers/a.ts', "export const again = () => new Worker(new URL('./a.ts', import.meta.url));\n");
    expect(violations()).toEqual([]);
  });

  it('lets two files share a third', () => {
    write('src/sim/a.ts', "import './b.ts';\nimport './inner.ts';\n");
    write('src/sim/b.ts', "import './inner.ts';\n");
    expect(violations()).toEqual([]);
  });
});

describe('cycles of folders', () => {
  it('reports the folders of a cycle and the import that closes it', () => {
    write('src/ui/stage/a.ts', "import '../walls/b.ts';\n");
    write('src/ui/walls/b.ts', "\nimport type { c } from '../log/c.ts';\n");
    write('src/ui/log/c.ts', "import '../stage/other.ts';\n");
    write('src/ui/stage/other.ts', '');
    expect(violations()).toEqual([
      'src/ui/walls/b.ts:2 closes a cycle of folders: src/ui/log → src/ui/stage → src/ui/walls → src/ui/log',
    ]);
  });

  it('treats a folder and its subfolders as separate nodes', () => {
    write('src/sim/top.ts', "import './sub/a.ts';\n");
    write('src/sim/sub/a.ts', "import '../low.ts';\n");
    write('src/sim/low.ts', '');
    expect(violations()).toEqual(['src/sim/sub/a.ts:1 closes a cycle of folders: src/sim → src/sim/sub → src/sim']);
  });
});

describe('long files', () => {
  const lines = `export const x = 1;${'\n// more'.repeat(400)}`;

  it('must justify their length in their header', () => {
    write('src/sim/long.ts', lines);
    write('src/sim/reason.ts', `/**\n * One table; over 400\n * lines, for it is looked up by eye.\n */\n${lines}`);
    write('src/sim/buried.ts', `${lines}\n// over 400 lines`);
    expect(violations()).toEqual([
      'src/sim/buried.ts:401 is over 400 lines long, and its header does not say why',
      'src/sim/long.ts:401 is over 400 lines long, and its header does not say why',
    ]);
  });

  it('are those of more than 400 lines', () => {
    write('src/sim/full.ts', `${'// line\n'.repeat(400)}`);
    expect(violations()).toEqual([]);
  });
});

describe('cited paths', () => {
  it.each(['src/sim/gone.ts', 'sim/gone.ts', 'gone.ts', 'docs/gone.md', 'src/sim/goneFolder'])(
    'reports a missing %s in a comment, a document and a test',
    (path) => {
      write('src/sim/a.ts', `\n/** See \`${path}\`. */\nexport const text = 'src/never/looked/at.ts';\n`);
      write('GUIDE.md', `Read [this](${path}#there).\n`);
      write('tests/a.test.ts', `// ${path}, line 3\n`);
      const why = `cites ${path}, which does not exist`;
      expect(violations()).toEqual([`GUIDE.md:1 ${why}`, `src/sim/a.ts:2 ${why}`, `tests/a.test.ts:1 ${why}`]);
    },
  );

  it.each([
    'src/sim/inner.ts',
    'sim/inner.ts',
    'inner.ts',
    '../ui/inner.ts',
    'src/sim',
    'src/*/inner.ts',
    'etcd-io/raft:testdata/gone.md',
    'https://example.com/src/gone.html',
    'server/etcdserver/server.go',
    'dist/index.html',
  ])('accepts %s', (path) => {
    write('src/sim/a.ts', `// ${path}\n`);
    expect(violations()).toEqual([]);
  });
});

describe('determinism', () => {
  it.each([
    ['export const x = Date.now();', 'Date reads the clock'],
    ['export const x = performance.now();', 'performance reads the clock'],
    ['export const x = Math.random();', 'Math.random: is random'],
    ['export const x = Math.sin(1);', 'Math.sin: may differ between machines'],
    ["export const x = Math['pow'](2, 0.5);", 'Math.pow: may differ between machines'],
    ['export const x = (y: number) => y ** 2;', '** may differ between machines, as Math.pow does'],
    ['setTimeout(() => 1, 1);', 'setTimeout is a timer'],
    ['export const x = (done: Promise<void>) => done;', 'Promise depends on the event loop'],
    ['export async function x() {}', 'is async: the event loop decides what comes next'],
    ["export const x = 'a'.localeCompare('b');", 'localeCompare depends on the locale'],
    ['export const x = (1).toLocaleString();', 'toLocaleString depends on the locale'],
    ['export const x = new Intl.NumberFormat();', 'Intl depends on the locale'],
    ['export const x = { Date };', 'Date reads the clock'],
  ])('refuses %s in the engine and in sim, and not in ui', (statement, why) => {
    write('src/engine/kv/planted.ts', `${statement}\n`);
    write('src/sim/planted.ts', `${statement}\n`);
    write('src/ui/planted.ts', `${statement}\n`);
    const found = violations();
    expect(new Set(found)).toEqual(new Set([`src/engine/kv/planted.ts:1 ${why}`, `src/sim/planted.ts:1 ${why}`]));
  });

  it.each([
    'export const x = Math.floor(Math.max(1, 2)) + Math.imul(3, 4);',
    'export const x = (m: { performance: number; Date: string }) => m.performance + m.Date.length;',
    'export const x = { performance: 1, setTimeout: 2 };',
    'export const x = 2n ** 64n;',
    '// Date.now() and Math.random() have no place here\nexport const x = "Date.now()";',
  ])('allows %s', (statement) => {
    write('src/sim/planted.ts', `${statement}\n`);
    expect(violations()).toEqual([]);
  });
});

describe('exports', () => {
  it.each(['export default 1;', 'const x = 1;\nexport { x as default };', "export { entry as default } from './index.ts';"])(
    'must be named: %s',
    (statement) => {
      write('src/ui/planted.ts', `${statement}\n`);
      expect(violations()).toEqual([expect.stringMatching(/^src\/ui\/planted\.ts:\d has a default export: use named exports$/)]);
    },
  );

  it('are not checked in a file that does not parse', () => {
    write('src/ui/planted.ts', 'export const = 1;\n');
    expect(violations()).toEqual([expect.stringMatching(/^src\/ui\/planted\.ts:1 does not parse: /)]);
  });
});

it('allows each browser storage API in one file only', () => {
  write('src/ui/persistence/storage.ts', 'export const areas = [localStorage, sessionStorage];\n');
  write('src/ui/planted.ts', "// localStorage\nwindow.sessionStorage.clear();\nindexedDB.open('x');\n");
  expect(violations()).toEqual([
    'src/ui/planted.ts:2 uses sessionStorage: go through src/ui/persistence/storage.ts',
    'src/ui/planted.ts:3 uses indexedDB: go through src/ui/persistence/openDatabase.ts',
  ]);
});

it('rejects reads of raw trace columns, and allows writing a row', () => {
  write('src/ui/planted.ts', 'use(row.q);\nconst { p: count } = row;\nuse({ r: 1 }, row[p]);\n');
  expect(violations()).toEqual([
    'src/ui/planted.ts:1 reads the trace column q: use an accessor of src/sim/run/rowFields.ts',
    'src/ui/planted.ts:2 reads the trace column p: use an accessor of src/sim/run/rowFields.ts',
  ]);
});

it('keeps imports between the folders of the UI pointing down, and features apart', () => {
  write('src/ui/features/share/a.ts', "import '../../regions/b.ts';\nimport '../help/c.ts';\n");
  write('src/ui/regions/b.ts', "import '../learn/d.ts';\n");
  for (const file of ['features/help/c', 'learn/d']) write(`src/ui/${file}.ts`, 'export const x = 1;\n');
  expect(violations()).toEqual([
    'src/ui/features/share/a.ts:2 features/share must not import features/help: features are independent',
    'src/ui/regions/b.ts:1 ui/regions must not import ui/learn: imports point down',
  ]);
});

it('lets one file replace the run', () => {
  for (const file of ['session/replaceRun', 'learn/planted']) write(`src/ui/${file}.ts`, 'runs.setRuns({});\n');
  expect(violations()).toEqual(['src/ui/learn/planted.ts:1 uses setRuns: go through src/ui/session/replaceRun.ts']);
});

it('keeps :has() out of the style sheets', () => {
  write('src/ui/core/a.module.css', '.a[aria-haspopup] {\n}\n.a:not(:has(.b)) {\n}\n');
  expect(violations()).toEqual([expect.stringMatching(/^src\/ui\/core\/a.module.css:3 uses :has\(\)/)]);
});

it('applies the length limit and the rule on window units to style sheets, except those of the live page', () => {
  for (const folder of ['core', 'pages/live']) write(`src/ui/${folder}/a.module.css`, `.a { top: 1vh; }\n${'.b {}\n'.repeat(400)}`);
  expect(violations()).toEqual([
    expect.stringMatching(/^src\/ui\/core\/a.module.css:1 uses a window unit/),
    expect.stringMatching(/^src\/ui\/core\/a.module.css:401 is over 400 lines/),
  ]);
});
