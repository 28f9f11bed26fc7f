/** The operands of fault lines (`1,2`, `1-3`, `1,2|3`, `200ms`), and the type of a line's form. */
import { type Fault, type Links, type MessageRule, MILLISECOND, SECOND, type SimTime } from '../../../sim/index.ts';
import type { BilingualText } from '../../model/challenge.ts';
import { linksIn } from '../../notation/links.ts';
import { MAX_DURATION } from '../../notation/sharedShapes.ts';

/** Help or a refusal, without a capital or a full stop. The command line shows `en`; the page shows its own language. */
export type FaultText = BilingualText;

/** The cluster that a line applies to. */
export interface FaultContext {
  /** `serve` and lessons were released with different meanings for `all`, `heal` and `split`, and each keeps its own. */
  readonly dialect: 'serve' | 'lesson';
  /** Ordinals of the cluster's members, running or not, and of removed members that still run. */
  readonly members: readonly number[];
  /** Ordinals of the members that were removed from the cluster. Their processes can still be started. Omitted: none. */
  readonly removed?: readonly number[];
  /** 0: there is no leader. */
  readonly leader: number;
  /** Whether the member's process exists, paused or not. */
  isRunning(member: number): boolean;
  /** Ordinals of the members whose machines are gone. Omitted: none. */
  readonly destroyed?: readonly number[];
  isCut(from: number, to: number): boolean;
  /** Whether a console has this client number. Omitted: there are no consoles. */
  readonly hasClient?: (client: number) => boolean;
  /** An unused id for the wall that draws a partition in two. Omitted: `serve` draws none. */
  readonly freeWall?: number;
  /** Whether the link's latency differs from the scenario's. */
  isSlowed(from: number, to: number): boolean;
  /** The message rules in effect; omitted: none. */
  readonly rules?: readonly MessageRule[];
}

export interface Operand<T> {
  /** A regular expression without capturing groups. The `n` of `n2` and spaces around `,`, `|` and `>` have been removed. */
  readonly pattern: string;
  /** Its numbers are members, and `leader` may stand for one. */
  readonly namesMembers?: boolean;
  /** They may be members that were removed from the cluster. */
  readonly acceptsRemoved?: boolean;
  /** The text that is assumed if the operand is omitted. Without it, the operand is required. */
  readonly default?: string;
  /** The words that completion offers, if there are others than the example's. */
  readonly choices?: readonly string[];
  /** The reason given when the text matches `pattern` but is invalid. Without it, an example is given. */
  readonly rule?: FaultText;
  /** Undefined if the text is invalid. `leader` has been replaced by its ordinal. */
  read(text: string, context: FaultContext): T | undefined;
}

/** One way to write a line. A word may have several forms; the first that matches is used. */
export interface LineForm<Values extends readonly unknown[] = readonly unknown[]> {
  /** Starts with the line's word. */
  readonly example: string;
  /** Another word for the line. */
  readonly alias?: string;
  readonly help: FaultText;
  readonly operands: { readonly [I in keyof Values]: Operand<Values[I]> };
  faults(values: Values, context: FaultContext): readonly Fault[];
}

/** Infers the types of `values` from the operands. */
export function lineForm<const Values extends readonly unknown[]>(form: LineForm<Values>): LineForm {
  return form;
}

const MEMBER_LIST = '(?:\\d+|leader)(?:,(?:\\d+|leader))*';

export const MEMBERS: Operand<readonly number[]> = {
  pattern: MEMBER_LIST,
  choices: ['leader'],
  namesMembers: true,
  read: (text) => text.split(',').map(Number),
};

export const MEMBER: Operand<number> = { pattern: '\\d+', namesMembers: true, read: Number };

export const MEMBERS_OR_REMOVED: Operand<readonly number[]> = { ...MEMBERS, acceptsRemoved: true };

/** Disjoint groups of members, separated by `|` or by spaces. If there is only one, the other members are the second. */
export const GROUPS: Operand<readonly (readonly number[])[]> = {
  pattern: `${MEMBER_LIST}(?:[| ]${MEMBER_LIST})*`,
  namesMembers: true,
  read(text, { members }) {
    // In `1 2` and `1 2|3`, the space could also separate the members of one group.
    if (text.includes(' ') && (text.includes('|') || !text.includes(','))) return undefined;
    const groups = text.split(/[| ]/).map((group) => [...new Set(group.split(',').map(Number))]);
    if (groups.length === 1) return [...groups, members.filter((member) => !groups.flat().includes(member))];
    return new Set(groups.flat()).size === groups.flat().length ? groups : undefined;
  },
};

/** As in a run file (`notation/links.ts`); also a single member, for all of its links. */
export const LINKS: Operand<Links> = {
  choices: ['all', 'leader'],
  pattern: 'all|(?:leader|[\\d,> -])+?',
  namesMembers: true,
  read(text, { dialect, members }) {
    // In a lesson, `all` includes the links of members that join later.
    if (text === 'all' && dialect === 'lesson') return linksIn(text);
    const member = /^\d$/.test(text) ? Number(text) : undefined;
    return linksIn(member === undefined ? text : 'all')?.filter(
      (link) => link.every((end) => members.includes(end)) && (member === undefined || link.includes(member)),
    );
  },
};

export const LINKS_OR_ALL: Operand<Links> = { ...LINKS, default: 'all' };

const UNITS: Readonly<Record<string, SimTime>> = { us: 1, ms: MILLISECOND, s: SECOND };

export const DURATION: Operand<SimTime> = {
  pattern: '[\\d.]+ ?[mu]?s',
  read(text) {
    const time = parseDuration(text) ?? 0;
    return time >= 1 && time <= MAX_DURATION ? time : undefined;
  },
};

/** Parses `500us`, `300ms` or `1.5 s`. */
export function parseDuration(text: string): SimTime | undefined {
  const [, amount, unit = ''] = /^(\d+(?:\.\d*)?|\.\d+) ?(us|ms|s)$/.exec(text) ?? [];
  return amount === undefined ? undefined : Math.round(Number(amount) * (UNITS[unit] ?? 0));
}
