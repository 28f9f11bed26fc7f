/** The templates of the goal editor. Each fills in the goal, the task in both languages and the allowed actions. */
import { memberName } from '../../../../base/index.ts';
import type { BilingualText } from '../../../../lessons/index.ts';
import { type Frame, highestTerm, highestTermLeader, votersOf } from '../../../../view/index.ts';
import type { ActionKind } from '../../../../workers/index.ts';

interface GoalTemplate {
  /** The values of its one parameter in the starting state, the default first. Empty if it has none. */
  choices(start: Frame): readonly number[];
  /** Shown before each value. */
  readonly prefix?: string;
  goal(value: number, start: Frame): string;
  text(value: number): BilingualText;
  readonly allowed: readonly ActionKind[];
}

const range = (from: number, count: number) => Array.from({ length: Math.max(0, count) }, (_, i) => from + i);
const NETWORK: readonly ActionKind[] = ['cut', 'heal', 'slow', 'messages'];

const GOAL_TEMPLATES = {
  leader: {
    choices: (start) => votersOf(start).flatMap((member) => (member === highestTermLeader(start) ? [] : member.ordinal)),
    prefix: 'n',
    goal: (member) => `leader() == ${memberName(member)}`,
    text: (member) => ({ en: `Make ${memberName(member)} the leader.`, zh: `让 ${memberName(member)} 成为 Leader。` }),
    allowed: ['write', 'moveLeader', 'stop', 'start', 'pause', 'timeout', ...NETWORK],
  },
  writeWithFailures: {
    choices: (start) => range(1, Math.floor((votersOf(start).length - 1) / 2)).reverse(),
    goal: (down, start) =>
      `count(n => true) <= ${start.members.filter(({ isVoter, isLearner }) => isVoter || isLearner).length - down} && answered() > 0`,
    text: (down) => ({
      en: `Get an OK for a put while ${down === 1 ? 'one member is' : `${down} members are`} down.`,
      zh: `在 ${down} 个节点宕机的情况下，让一次 put 返回 OK。`,
    }),
    allowed: ['write', 'stop', 'start', 'timeout'],
  },
  repair: {
    choices: () => [],
    goal: () => 'answered() > 0',
    text: () => ({ en: 'Repair the cluster, so that a put succeeds.', zh: '修复集群，让 put 能够成功。' }),
    allowed: ['write', 'lease', 'maintenance', 'member', 'moveLeader', 'start', 'pause', 'heal', 'slow', 'disk', 'clock'],
  },
  twoLeaders: {
    choices: () => [],
    goal: () => 'leaders() >= 2',
    text: () => ({ en: 'Make two members consider themselves the leader at once.', zh: '让两个节点同时认为自己是 Leader。' }),
    allowed: ['write', 'timeout', ...NETWORK],
  },
  term: {
    choices: (start) => [2, 1, 3, 5].map((more) => highestTerm(start) + more),
    goal: (term) => `any(n => term(n) >= ${term})`,
    text: (term) => ({ en: `Raise the term to ${term}.`, zh: `让任期增加到 ${term}。` }),
    allowed: ['write', 'stop', 'start', 'pause', ...NETWORK],
  },
} as const satisfies Readonly<Record<string, GoalTemplate>>;

export type TemplateId = keyof typeof GOAL_TEMPLATES;

export function templateOf(id: TemplateId): GoalTemplate {
  return GOAL_TEMPLATES[id];
}

/** With fewer than three voters, no member can fail or be outvoted. */
export function templatesFor(start: Frame): readonly TemplateId[] {
  const voters = votersOf(start).length;
  return voters < 3 ? ['repair', 'term'] : ['leader', 'writeWithFailures', 'repair', 'twoLeaders', 'term'];
}
