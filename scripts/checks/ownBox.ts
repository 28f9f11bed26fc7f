/**
 * Checks that only layouts measure the window, and a region only its own box. Elsewhere in `src/ui`, it rejects window
 * queries and units, flags on the root element, and selectors for attributes that another folder writes. It matches text, without
 * comments.
 */
import { posix } from 'node:path';
import type { Violation } from './violation.ts';

/** Path prefixes in `src/ui`. */
const LAYOUTS = [
  'app/firstPaint/',
  'app/layouts/',
  'components/styles/',
  'core/arrangement/',
  'core/theme/',
  'core/size/useWindowSize',
  'features/imageExport/ExportLayout',
  'pages/embed/',
  'pages/live/',
];

/** Path prefixes of the parts whose box is the window, with the reason. */
const EXCEPTIONS = {
  'components/Dialog.': 'sizes a dialog from the window, and offers that room to its content',
  'components/popups/': 'a popup floats, and must stay inside the window',
  'learn/classroom/PresenterNotes.': 'fills a window of its own',
  'regions/stage/menus/': 'the menu of a member floats, and becomes a sheet in a small window',
};

const QUERY = 'queries the window: use a token, a container query or a prop';
const FLAG = 'uses a flag on the root element: pass a prop';
type Rule = readonly [pattern: RegExp, why: string];
const UNITS: Rule = [/\d[dsl]?v(?:w|h|min|max)\b/g, 'uses a window unit: use a percentage or a container unit'];
/** Even a layout must not use it, because it would measure the window without the page's scale. */
const SIZE_QUERY: Rule = [
  /@media[^{]*(?:width|height|orientation|aspect-ratio)/g,
  'queries the window with @media: use the attributes of core/theme/windowSize.ts, or a container query',
];
const SHEET_RULES: readonly Rule[] = [
  UNITS,
  SIZE_QUERY,
  [/(?::root|(?<![\w.-])html)[^\s,{]*?\[(?!data-(?:theme|mode)[\]=])/g, FLAG],
  [/#root\b/g, 'selects #root: style only your own elements'],
];
const SCRIPT_RULES: readonly Rule[] = [
  UNITS,
  [/\b(?:useWindowSize|innerWidth|innerHeight|visualViewport)\b/g, QUERY],
  [
    /\((?:(?:min-|max-)?(?:width|height|aspect-ratio) ?[:<>]=? ?(?:\d|\$\{)|orientation: (?:portrait|landscape)\))(?=[^'`\n]*\)['`]|['`])/g,
    QUERY,
  ],
  [/delete [\w.]*documentElement\.dataset|documentElement\.(?:dataset(?:\.\w+|\[.*?\]) ?=(?!=)|(?:set|toggle)Attribute)/g, FLAG],
];

/** The theme's attributes, and those of Base UI that no component of ours writes. */
const COMMON_ATTRIBUTES = new Set(['theme', 'mode', 'hue', 'anchor-hidden', 'highlighted', 'popup-open']);
/** Many folders write these attributes, so the value decides the owner. */
const SHARED_ATTRIBUTES = new Set(['action', 'menu', 'region']);

/** `texts` maps the path of each script and style sheet, from the root of the tree, to its text. */
export function checkOwnBox(texts: ReadonlyMap<string, string>): Violation[] {
  const files = [...texts]
    .filter(([file]) => file.startsWith('src/ui/'))
    .map(([file, text]) => ({ file, code: blankComments(text) }));
  const scripts = files.filter(({ file }) => !file.endsWith('.css'));
  const exempt = [...LAYOUTS, ...Object.keys(EXCEPTIONS)];
  return files.flatMap(({ file, code }) => {
    const at = (index: number, why: string) => ({ file, line: code.slice(0, index).split('\n').length, why });
    const find = ([pattern, why]: Rule) => [...code.matchAll(pattern)].map(({ index }) => at(index, why));
    if (exempt.some((prefix) => file.startsWith(`src/ui/${prefix}`))) return find(SIZE_QUERY);
    if (!file.endsWith('.css')) return SCRIPT_RULES.flatMap(find);
    const owners = scripts.filter((script) => folderOf(script.file) === folderOf(file) || importsOf(script).includes(file));
    const foreign = [...code.matchAll(/\[data-([\w-]+)(?:="([^"]*)")?/g)].filter(
      ([, name = '', value]) => !COMMON_ATTRIBUTES.has(name) && !owners.some((owner) => writes(owner.code, name, value)),
    );
    return [
      ...SHEET_RULES.flatMap(find),
      ...foreign.map(({ 0: selector, index }) => at(index, `selects ${selector}], which its folder does not write: pass a prop`)),
    ];
  });
}

/** Keeps the line breaks, so that line numbers stay valid. */
export function blankComments(text: string): string {
  return text.replace(/(?<=^|[\s{(])(?:\/\*[\s\S]*?\*\/|\/\/ .*)/g, (comment) => comment.replace(/./g, ''));
}

function folderOf(file: string): string | undefined {
  return /^src\/ui\/(?:(?:regions|learn|features)\/)?[^/]+/.exec(file)?.[0];
}

function importsOf({ file, code }: { readonly file: string; readonly code: string }): string[] {
  return [...code.matchAll(/'(\.[^']*\.css)'/g)].map(([, path = '']) => posix.join(posix.dirname(file), path));
}

/** A name after `[` is a selector, which only reads the attribute. */
function writes(code: string, name: string, value: string | undefined): boolean {
  const property = name.replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());
  const writesName = new RegExp(`(?<!\\[)data-${name}(?![\\w-])|dataset\\.${property} = `).test(code);
  if (!writesName || value === undefined || !SHARED_ATTRIBUTES.has(name)) return writesName;
  return new RegExp(`(?<!\\[data-${name}=)['"]${value}['"]`).test(code);
}
