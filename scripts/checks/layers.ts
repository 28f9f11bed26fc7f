/**
 * The table of layers and their allowed imports (see ARCHITECTURE.md). Allowing a new import is an architectural decision: justify
 * it in the commit.
 */
export interface Layer {
  /** Folder below `src/`. */
  readonly folder: string;
  /** Imports point from a higher rank to a lower one; undefined: outside the ranking. */
  readonly rank: number | undefined;
  /** Folders that it may import through their index; `folder:a,b` also allows direct imports of the modules a and b. */
  readonly mayImport: readonly string[];
  /** Allowed npm packages and files outside `src/`; `node:` allows Node's built-in modules. */
  readonly packages: readonly string[];
  /** Forbids clocks, randomness, promises and locales, so that runs are bit-for-bit reproducible. */
  readonly deterministic: boolean;
}

const ENGINE = ['engine/server', 'engine/raft', 'engine/kv'];
const INPUTS = 'assignments:inputs/index';
/** The main script needs these. Through the index, it would get the whole run format, which is lazy-loaded. */
const STOPS = 'runs:model/pictureParts,model/stops';
/** Not in the index of workers, so that only the editor's tools bundle the compiler worker. */
const COMPILE = 'workers:compiler/compileLesson';
const WIRE =
  'engine/server:api/index,api/errors,codec/descriptor,codec/messages,codec/encode,codec/decode,codec/messageSize,codec/annotate';

/** From the top layer down. */
export const LAYERS: readonly Layer[] = [
  layer(
    'ui',
    11,
    [COMPILE, 'compiler', 'channel', 'shell', 'i18n', INPUTS, 'practice', 'console', 'lessons', 'view', 'figures', 'base'],
    [
      'react',
      'react-dom',
      '@base-ui',
      'framer-motion',
      'zustand',
      'idb',
      'uqr',
      '@codemirror',
      '@lezer',
      '@fontsource-variable',
      'GLOSSARY.md',
    ],
  ),
  layer(
    'workers',
    10,
    ['compiler', 'channel', 'assignments', 'practice', 'console', 'view', STOPS, 'sim', 'engine/server', 'figures', 'base'],
    ['comlink'],
  ),
  layer('compiler', 9, ['shell', 'i18n', 'console', 'lessons', 'view', 'runs', 'sim', 'engine/server', 'base'], ['yaml']),
  layer('shell', 8, ['console', 'base'], ['just-bash']),
  layer(
    'i18n',
    7,
    ['assignments', 'practice', 'console', 'view:explainHeadline', 'runs', 'engine/server:api/errors', 'figures', 'base'],
    [],
  ),
  layer('channel', 6, ['console', 'base'], []),
  // Not through the index of lessons, so that the workers' bundle gets no copy of the built-in lessons.
  layer(
    'assignments',
    6,
    [
      'lessons:challenges/challenge,challenges/judgeChallenge,challenges/verdict,types',
      'practice',
      'runs',
      'sim',
      'figures',
      'base',
    ],
    ['postal-mime', '@zip.js/zip.js', 'htmlparser2'],
  ),
  layer('console', 5, ['view', WIRE, 'base'], []),
  layer('lessons', 5, ['view', 'runs', 'sim', 'base'], []),
  pure('practice', 5, ['view', 'sim', ...ENGINE, 'figures', 'base'], []),
  layer('view', 4, ['sim', ...ENGINE, 'base'], []),
  pure('runs', 4, ['sim', ...ENGINE, 'base'], []),
  pure('sim', 3, [...ENGINE, 'base'], []),
  pure('engine/server', 2, ['engine/raft', 'engine/kv', 'base'], []),
  pure('engine/raft', 1, ['base'], []),
  pure('engine/kv', 1, ['base'], []),
  pure('figures', 1, ['base'], []),
  pure('base', 0, [], ['@noble/hashes', '@exodus/bytes']),
  layer(
    'cli',
    undefined,
    [
      'compiler',
      'channel',
      'shell',
      'i18n',
      INPUTS,
      'practice',
      'console',
      'lessons',
      'view',
      'runs',
      'sim',
      ...ENGINE,
      'figures',
      'base',
    ],
    ['node:', 'ws'],
  ),
];

/**
 * The folders of `src/ui` from the top down: imports point down this list. The folders inside `features` do not import each other.
 */
export const UI_FOLDERS: readonly string[] = [
  'app',
  'pages',
  'learn',
  'features',
  'regions',
  'session',
  'persistence',
  'components',
  'core',
];

function layer(folder: string, rank: number | undefined, mayImport: readonly string[], packages: readonly string[]): Layer {
  return { folder, rank, mayImport, packages, deterministic: false };
}

function pure(folder: string, rank: number, mayImport: readonly string[], packages: readonly string[]): Layer {
  return { folder, rank, mayImport, packages, deterministic: true };
}
