/** Faults of whole links: cuts, partitions and latency. */
import { type CutCause, type Fault, type Links, linksWithRules, MIDDLE_LINE } from '../../../sim/index.ts';
import { causeField, DURATION_FIELD, defaultField, LINKS_FIELD, optionalField, requiredField, WALL_FIELD } from '../row/fields.ts';
import { DURATION, type FaultContext, GROUPS, LINKS, LINKS_OR_ALL, lineForm, MEMBERS } from '../row/operands.ts';
import type { FaultDefinitions } from '../row/row.ts';

export const LINK_FAULTS: FaultDefinitions<'cut' | 'heal' | 'slow'> = {
  cut: {
    key: 'cut',
    version: 1,
    target: 'links',
    fields: {
      cause: defaultField(causeField<CutCause>(/^(hand|isolate:[1-9]|wall:[0-9]{1,9})$/), 'hand', 'Default: hand'),
      links: requiredField(LINKS_FIELD, 'Links that drop all messages: "1-3", "1>3" one way, "1,2-3,4,5" between groups'),
      wall: optionalField(WALL_FIELD, 'Line that draws the partition: x, y, x, y as fractions of the stage'),
    },
    lines: [
      lineForm({
        example: 'cut 1-3',
        help: { en: 'drop all messages on links', zh: '切断链路，丢弃其上的所有消息' },
        operands: [LINKS],
        faults: ([links]) => [{ type: 'cut', cause: 'hand', links }],
      }),
      lineForm({
        example: 'isolate 3',
        help: { en: 'cut all links of members', zh: '隔离节点：切断它的所有链路' },
        operands: [MEMBERS],
        faults: ([members], context) =>
          members.map((member) => ({ type: 'cut', cause: `isolate:${member}`, links: linksOf(member, context) })),
      }),
      lineForm({
        example: 'split 1,2 | 3,4,5',
        alias: 'partition',
        help: {
          en: 'partition the network into these groups; split 1,3: these and the rest',
          zh: '按这些分组制造网络分区；split 1,3：其余节点为另一组',
        },
        operands: [GROUPS],
        faults([groups], { dialect, freeWall = dialect === 'lesson' ? 1 : undefined }) {
          const [left = [], right = []] = groups;
          if (freeWall !== undefined && groups.length === 2)
            return [{ type: 'cut', cause: `wall:${freeWall}`, links: linksBetween(left, right), wall: MIDDLE_LINE }];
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
    version: 1,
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
        help: { en: 'end the faults of links; heal alone: of all links', zh: '结束链路上的故障；只写 heal 则作用于所有链路' },
        operands: [LINKS_OR_ALL],
        faults: ([links], context) =>
          context.dialect === 'lesson'
            ? [heal(links, context), healMessages(links, context)]
            : [
                heal(links, context),
                healMessages(links, context),
                { type: 'slow', links: links.filter((link) => context.isSlowed(...link)) },
              ],
      }),
      lineForm({
        example: 'rejoin 3',
        help: { en: 'remove the cuts from all links of members', zh: '恢复节点被切断的所有链路' },
        operands: [MEMBERS],
        faults: ([members], context) => members.map((member) => heal(linksOf(member, context), context)),
      }),
    ],
  },
  slow: {
    key: 'slow',
    version: 1,
    target: 'links',
    fields: {
      links: requiredField(LINKS_FIELD, 'Links whose latency changes'),
      latency: optionalField(DURATION_FIELD, 'One way, in seconds; default: the scenario’s latency'),
    },
    lines: [
      lineForm({
        example: 'slow 1-3 200ms',
        help: {
          en: 'set the one-way latency of links; slow 200ms: of all links',
          zh: '设置链路的单向延迟；slow 200ms 作用于所有链路',
        },
        operands: [LINKS_OR_ALL, DURATION],
        faults: ([links, latency]) => [{ type: 'slow', links, latency }],
      }),
      lineForm({
        example: 'slow 1-3',
        help: { en: 'reset their latency', zh: '恢复链路的默认延迟' },
        operands: [LINKS],
        faults: ([links]) => [{ type: 'slow', links }],
      }),
    ],
  },
};

/** `serve` records only the links that are cut; a lesson records all that exist. */
function heal(links: Links, { dialect, members, isCut }: FaultContext): Fault {
  const isRecorded = (link: Links[number]) => (dialect === 'serve' ? isCut(...link) : link.every((end) => members.includes(end)));
  return { type: 'heal', cause: 'all', links: links.filter(isRecorded) };
}

function healMessages(links: Links, { rules = [] }: FaultContext): Fault {
  return { type: 'healMessages', links: linksWithRules(links, rules) };
}

function linksOf(member: number, { members }: FaultContext): Links {
  const others = members.filter((other) => other !== member);
  return linksBetween([member], others);
}

/** Both directions, in the order that a run file abbreviates as `1,2-3,4,5`. */
function linksBetween(left: readonly number[], right: readonly number[]): Links {
  return left.flatMap((a) => right.flatMap((b) => [[a, b] as const, [b, a] as const]));
}
