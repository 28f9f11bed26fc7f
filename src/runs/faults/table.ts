/**
 * The table of faults. Run file entries and their JSON Schema (`shapes.ts`), the validation of actions (`shapes.ts`), and the text
 * lines and their help (`text.ts`) derive from it. Descriptions and undo depend on the frame, and are in `view/fold/faults.ts`.
 */
import type { CutCause, Fault, FaultOf, Links, WallLine } from '../../sim/index.ts';
import {
  causeField,
  DURATION_FIELD,
  defaultField,
  type FaultField,
  LINKS_FIELD,
  MEMBER_FIELD,
  MEMBERS_FIELD,
  optionalField,
  requiredField,
  WALL_FIELD,
} from './fields.ts';
import { DURATION, type FaultContext, GROUPS, LINKS, LINKS_OR_ALL, type LineForm, lineForm, MEMBERS } from './operands.ts';

export interface FaultRow<Fields extends object = Record<string, unknown>> {
  /** In a run file, the field `target` is written under this key, which identifies the fault: `{"at": 4.2, "stop": 2}`. */
  readonly key: string;
  readonly target: keyof Fields;
  readonly fields: { readonly [Name in keyof Fields]-?: FaultField<Fields[Name]> };
  readonly lines: readonly LineForm[];
}

/** A vertical line through the stage; the page moves it between the two sides. */
const WALL: WallLine = { x1: 0.5, y1: 0, x2: 0.5, y2: 1 };

/** The order of the rows and of their fields is that of the JSON Schema and of run files. */
export const FAULTS: { readonly [Type in Fault['type']]: FaultRow<Omit<FaultOf<Type>, 'type'>> } = {
  crash: {
    key: 'stop',
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Crashes this member; only synced data survives') },
    lines: [forEachMember('crash', 'stop 1,2', 'crash members')],
  },
  restart: {
    key: 'start',
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Starts this member from its disk') },
    lines: [forEachMember('restart', 'start 1,2', 'restart them from their disks')],
  },
  pause: {
    key: 'pause',
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Stops this member’s process as SIGSTOP does') },
    lines: [forEachMember('pause', 'pause 1,2', 'freeze the processes of members')],
  },
  resume: {
    key: 'resume',
    target: 'member',
    fields: { member: requiredField(MEMBER_FIELD, 'Resumes a paused member') },
    lines: [forEachMember('resume', 'resume 1,2', 'resume them')],
  },
  electionTimeout: {
    key: 'electionTimeout',
    target: 'members',
    fields: { members: requiredField(MEMBERS_FIELD, 'Members whose election timeouts are triggered') },
    lines: [
      lineForm({
        example: 'timeout 2,3',
        help: 'trigger the election timeouts of members',
        operands: [MEMBERS],
        faults: ([members]) => [{ type: 'electionTimeout', members }],
      }),
    ],
  },
  cut: {
    key: 'cut',
    target: 'links',
    fields: {
      cause: defaultField(causeField<CutCause>(/^(hand|isolate:[1-9]|wall:[0-9]{1,9})$/), 'hand', 'Default: hand'),
      links: requiredField(LINKS_FIELD, 'Links that drop all messages: "1-3", "1>3" one way, "1,2-3,4,5" between groups'),
      wall: optionalField(WALL_FIELD, 'Line that draws the partition: x, y, x, y as fractions of the stage'),
    },
    lines: [
      lineForm({
        example: 'cut 1-3',
        help: 'drop all messages on links',
        operands: [LINKS],
        faults: ([links]) => [{ type: 'cut', cause: 'hand', links }],
      }),
      lineForm({
        example: 'isolate 3',
        help: 'cut all links of members',
        operands: [MEMBERS],
        faults: ([members], context) =>
          members.map((member) => ({ type: 'cut', cause: `isolate:${member}`, links: linksOf(member, context) })),
      }),
      lineForm({
        example: 'split 1,2 | 3,4,5',
        help: 'partition the network into these groups',
        operands: [GROUPS],
        faults([groups], { dialect }) {
          const [left = [], right = []] = groups;
          if (dialect === 'lesson' && groups.length === 2)
            return [{ type: 'cut', cause: 'wall:1', links: linksBetween(left, right), wall: WALL }];
          const links = groups.flatMap((group) =>
            group.flatMap((from) => groups.flatMap((other) => (other === group ? [] : other.map((to) => [from, to] as const)))),
          );
          return [{ type: 'cut', cause: 'hand', links }];
        },
      }),
    ],
  },
  heal: {
    key: 'heal',
    target: 'links',
    fields: {
      cause: defaultField(
        causeField<CutCause | 'all'>(/^(all|hand|isolate:[1-9]|wall:[0-9]{1,9})$/),
        'all',
        'The cause to remove; default: all',
      ),
      links: requiredField(LINKS_FIELD, 'Links to restore: "all", or as for cut'),
    },
    lines: [
      lineForm({
        example: 'heal 1-3',
        help: 'restore links; heal alone: all links',
        operands: [LINKS_OR_ALL],
        faults: ([links], context) =>
          context.dialect === 'lesson'
            ? [heal(links, context)]
            : [heal(links, context), { type: 'slow', links: links.filter((link) => context.isSlowed(...link)) }],
      }),
      lineForm({
        example: 'rejoin 3',
        help: 'remove the cuts from all links of members',
        operands: [MEMBERS],
        faults: ([members], context) => members.map((member) => heal(linksOf(member, context), context)),
      }),
    ],
  },
  slow: {
    key: 'slow',
    target: 'links',
    fields: {
      links: requiredField(LINKS_FIELD, 'Links whose latency changes'),
      latency: optionalField(DURATION_FIELD, 'One way, in seconds; default: the scenario’s latency'),
    },
    lines: [
      lineForm({
        example: 'slow 1-3 200ms',
        help: 'set the one-way latency of links; slow 200ms: of all links',
        operands: [LINKS_OR_ALL, DURATION],
        faults: ([links, latency]) => [{ type: 'slow', links, latency }],
      }),
      lineForm({
        example: 'slow 1-3',
        help: 'reset their latency',
        operands: [LINKS],
        faults: ([links]) => [{ type: 'slow', links }],
      }),
    ],
  },
};

/** The table as a list, for code that treats all rows alike. */
export const FAULT_ROWS = Object.entries(FAULTS) as readonly (readonly [Fault['type'], FaultRow])[]; // its keys are the types

function forEachMember(type: 'crash' | 'restart' | 'pause' | 'resume', example: string, help: string): LineForm {
  return lineForm({ example, help, operands: [MEMBERS], faults: ([members]) => members.map((member) => ({ type, member })) });
}

/** `serve` records only the links that are cut; a lesson records all that exist. */
function heal(links: Links, { dialect, members, isCut }: FaultContext): Fault {
  const isRecorded = (link: Links[number]) => (dialect === 'serve' ? isCut(...link) : link.every((end) => members.includes(end)));
  return { type: 'heal', cause: 'all', links: links.filter(isRecorded) };
}

function linksOf(member: number, { members }: FaultContext): Links {
  const others = members.filter((other) => other !== member);
  return linksBetween([member], others);
}

/** Both directions, in the order that a run file abbreviates as `1,2-3,4,5`. */
function linksBetween(left: readonly number[], right: readonly number[]): Links {
  return left.flatMap((a) => right.flatMap((b) => [[a, b] as const, [b, a] as const]));
}
