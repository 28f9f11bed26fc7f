// Chooses the browser tests for a change, in a small project and in ours.
import { existsSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { affectedSpecs, specsAmong, specsCovering } from '../../../scripts/test/affectedSpecs.ts';
import { buildGraph, readModules } from '../../../scripts/test/affectedTests.ts';

const MODULES = new Map(
  Object.entries({
    'src/ui/main.tsx': "import './log/Log.tsx'; import './stage/Stage.tsx'; import './base.css';",
    'src/ui/log/Log.tsx': "import './Log.css'; import '../Button.tsx'; import '../../view/frame.ts';",
    'src/ui/Button.tsx': "import './Button.css';",
    'src/ui/stage/Stage.tsx': "import './walls/Wall.tsx';",
    'tests/e2e/log.spec.ts': "/** @covers src/ui/log */ import './cells.ts'; import '../../src/ui/stage/Stage.tsx';",
    'tests/e2e/stage.spec.ts': '/** @covers src/ui/stage */',
    'tests/e2e/walls.spec.ts': '/**\n * @covers src/ui/stage/walls\n * @covers src/view/walls.ts\n */',
    'tests/e2e/flow.spec.ts': "test('a put', MAIN_FLOW, () => {});",
  }),
);

test.each([
  ['a style sheet in a covered folder', 'src/ui/log/Log.css', ['log']],
  ['a module that a spec only imports', 'src/ui/stage/Stage.tsx', ['stage']],
  ['a file in two covered folders', 'src/ui/stage/walls/Wall.tsx', ['stage', 'walls']],
  ['a shared component, by its users', 'src/ui/Button.css', ['log']],
  ['a file that only the entry point imports', 'src/ui/base.css', ['flow']],
  ['a folder whose name begins like a covered one', 'src/ui/logEditor/Editor.tsx', ['flow']],
  ['a covered file of a lower layer', 'src/view/walls.ts', ['walls']],
  ['another file of a lower layer', 'src/view/frame.ts', ['flow']],
  ['a spec', 'tests/e2e/stage.spec.ts', ['stage']],
  ['a helper of a spec', 'tests/e2e/cells.ts', ['log']],
  ['a README', 'src/ui/log/README.md', []],
  ['a command', 'src/cli/sim.ts', []],
])('a change of %s', (_, file, expected) => {
  const specs = affectedSpecs(buildGraph(MODULES), specsAmong(MODULES), [file]);
  expect(specs.map((path) => basename(path, '.spec.ts'))).toEqual(expected);
});

test('each of our specs covers something that exists, and each part of the page is covered', () => {
  const specs = specsAmong(readModules('.'));
  expect(specs.filter(({ covers }) => covers.length === 0 || !covers.every(existsSync)).map(({ file }) => file)).toEqual([]);
  const parts = ['regions', 'features', 'learn', 'pages'].flatMap((group) =>
    readdirSync(`src/ui/${group}`, { withFileTypes: true }).flatMap((entry) =>
      entry.isDirectory() ? `src/ui/${group}/${entry.name}` : [],
    ),
  );
  expect(parts.filter((part) => specsCovering(specs, part).length === 0)).toEqual([]);
});
