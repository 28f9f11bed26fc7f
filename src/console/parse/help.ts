/** Renders help in etcdctl 3.6's layout. Names, flags and defaults come from the command table; descriptions are injected. */
import { byText } from '../../base/index.ts';
import { type CommandSpec, HELP_FLAG, ROOT } from './commandTable.ts';
import { commandName } from './findCommand.ts';
import type { FlagSpec } from './flags.ts';

/** The etcdctl version that the console emulates. */
export const ETCDCTL_VERSION = '3.6.14';
export const API_VERSION = '3.6';

/** Identifies a help text. `command` is e.g. `member list`, '' for etcdctl itself, and undefined for a global flag. */
export type HelpKey =
  | { readonly kind: 'command' | 'description' | 'examples'; readonly command: string }
  | { readonly kind: 'flag'; readonly command: string | undefined; readonly flag: string }
  /** The note after a usage line; `text` is etcdctl's original. */
  | { readonly kind: 'remark'; readonly command: string; readonly text: string };

/** Looks up a help text. Those for `description` and `examples` may have several lines. */
export type HelpTexts = (key: HelpKey) => string;

/** Used when no help texts are injected: returns the name of the command or flag, or etcdctl's original note. */
export const fallbackHelpTexts: HelpTexts = (key) => {
  if (key.kind === 'remark') return key.text;
  return key.kind === 'flag' ? key.flag : key.command === '' ? 'etcdctl' : key.command;
};

/** @param showsHelpFlag false for help on an unknown topic, where etcdctl has not added its `--help` flag yet */
export function renderHelp(path: readonly CommandSpec[], texts: HelpTexts, showsHelpFlag = true): string {
  const spec = path.at(-1) ?? ROOT; // a path is never empty
  const command = commandName(path);
  const isRoot = spec === ROOT;
  const sections: [heading: string, lines: readonly string[]][] = [];
  const name = isRoot ? 'etcdctl' : command;
  const prefix = path.map((one) => one.name).slice(0, -1);
  const usage = [...prefix, usageOf(spec, command, texts)].join(' ');
  sections.push(['NAME', [`${name} - ${texts({ kind: 'command', command })}`]]);
  sections.push(['USAGE', [spec.bareUsage ? usage : `${usage} [flags]`]]);
  if (isRoot) sections.push(['VERSION', [ETCDCTL_VERSION]]);
  if (spec.children.length > 0) sections.push(['API VERSION', [API_VERSION]]);
  if (spec.hasExamples) sections.push(['Examples', texts({ kind: 'examples', command }).split('\n')]);
  if (spec.children.length > 0) {
    const rows = leavesBelow(path).map((leaf): [string, string] => {
      const full = commandName(leaf);
      return [`  ${full.slice(command === '' ? 0 : command.length + 1)}`, texts({ kind: 'command', command: full })];
    });
    sections.push(['COMMANDS', alignBlock(rows)]);
  }
  if (spec.hasDescription) sections.push(['DESCRIPTION', texts({ kind: 'description', command }).split('\n')]);
  const own = [...spec.flags, ...spec.persistent].map((flag) => ({ flag, command: isRoot ? undefined : command }));
  if (showsHelpFlag) own.push({ flag: HELP_FLAG, command: undefined });
  if (own.length > 0) sections.push(['OPTIONS', flagBlock(own, texts)]);
  const inherited = path.slice(0, -1).flatMap((ancestor) => {
    const owner = ancestor === ROOT ? undefined : commandName(path.slice(0, path.indexOf(ancestor) + 1));
    return ancestor.persistent.map((flag) => ({ flag, command: owner }));
  });
  if (inherited.length > 0) sections.push(['GLOBAL OPTIONS', flagBlock(inherited, texts)]);
  return sections
    .map(([heading, lines]) => `${heading}:\n${lines.map((line) => `${indent(heading, line)}\n`).join('')}\n`)
    .join('');
}

/**
 * Renders cobra's default usage layout, which etcdctl uses for the operations of `txn`. The unnamed root command lists its
 * subcommands.
 */
export function renderUsage(path: readonly CommandSpec[], texts: HelpTexts): string {
  const spec = path.at(-1) ?? ROOT; // a path is never empty
  const command = commandName(path);
  const rows = [...spec.flags, HELP_FLAG]
    .sort((a, b) => byText(a.name, b.name))
    .map((flag): [string, string] => {
      const text = texts({ kind: 'flag', command: flag === HELP_FLAG ? undefined : command, flag: flag.name });
      const start = flag.shorthand === undefined ? `      --${flag.name}` : `  -${flag.shorthand}, --${flag.name}`;
      const initial =
        flag.initial === '' || flag.initial === 'false' || (flag.initial === '0' && flag.kind === 'int') ? '' : flag.initial;
      const defaultText = initial === '' ? '' : ` (default ${flag.kind === 'string' ? `"${initial}"` : initial})`;
      return [flag.kind === 'bool' ? start : `${start} ${flag.kind}`, `${text}${defaultText}`];
    });
  const flags = `Flags:\n${columns(rows)}`;
  if (spec.children.length === 0) return `Usage:\n   ${usageOf(spec, command, texts)} [flags]\n\n${flags}`;
  const children = [...spec.children].sort((a, b) => byText(a.name, b.name));
  const childList = columns(children.map(({ name }) => [`  ${name}`, texts({ kind: 'command', command: name })]));
  const more = 'Use " [command] --help" for more information about a command.\n';
  return `Usage:\n   [command]\n\nAvailable Commands:\n${childList}\n${flags}\n${more}`;
}

/** Like {@link renderUsage}, preceded by the command's description. */
export function renderUsageHelp(path: readonly CommandSpec[], texts: HelpTexts): string {
  const spec = path.at(-1) ?? ROOT; // a path is never empty
  if (spec.children.length > 0) return renderUsage(path, texts);
  const description = texts({ kind: spec.hasDescription ? 'description' : 'command', command: commandName(path) });
  return `${description}\n\n${renderUsage(path, texts)}`;
}

function usageOf({ use, remark }: CommandSpec, command: string, texts: HelpTexts): string {
  return remark === '' ? use : `${use} ${texts({ kind: 'remark', command, text: remark })}`;
}

function columns(rows: readonly (readonly [left: string, right: string])[]): string {
  const width = Math.max(...rows.map(([left]) => left.length));
  return rows.map(([left, right]) => `${left.padEnd(width)}  ${right}\n`).join('');
}

function indent(heading: string, line: string): string {
  return heading === 'COMMANDS' || heading.endsWith('OPTIONS') ? line : `  ${line}`;
}

/** Lists the runnable descendants of a command, depth first, each level in alphabetical order. */
function leavesBelow(path: readonly CommandSpec[]): (readonly CommandSpec[])[] {
  const children = [...(path.at(-1)?.children ?? [])].sort((a, b) => byText(a.name, b.name));
  return children.flatMap((child) => (child.children.length > 0 ? leavesBelow([...path, child]) : [[...path, child]]));
}

function flagBlock(
  flags: readonly { readonly flag: FlagSpec; readonly command: string | undefined }[],
  texts: HelpTexts,
): string[] {
  const sorted = [...flags].sort((a, b) => byText(a.flag.name, b.flag.name));
  return alignBlock(sorted.map(({ flag, command }) => [describeFlag(flag), texts({ kind: 'flag', command, flag: flag.name })]));
}

function describeFlag(flag: FlagSpec): string {
  const start = flag.shorthand === undefined ? `      --${flag.name}` : `  -${flag.shorthand}, --${flag.name}`;
  switch (flag.kind) {
    case 'bool':
      return `${start}[=${flag.initial}]`;
    case 'string':
      return `${start}="${flag.initial}"`;
    case 'list':
      return `${start}=[${flag.initial}]`;
    default:
      return `${start}=${flag.initial}`;
  }
}

/** Pads the left column with tabs to the first tab stop after its longest entry. */
function alignBlock(rows: readonly (readonly [left: string, right: string])[]): string[] {
  const stop = Math.ceil((Math.max(...rows.map(([left]) => left.length)) + 1) / 8) * 8;
  return rows.map(([left, right]) => `${left}${'\t'.repeat(Math.ceil((stop - left.length) / 8))}${right}`);
}
