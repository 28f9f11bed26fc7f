/** Parses the control lines of a served cluster: `stop 2`, `slow 1-3 200ms`, `time x10`. */
import { fail, ok, type Result } from '../../base/index.ts';
import { type Links, linksIn } from '../../runs/index.ts';
import { type Action, MILLISECOND, SECOND, type SimTime } from '../../sim/index.ts';
import type { ControlContext } from './controlContext.ts';

export type ControlCommand =
  | { readonly type: 'act'; readonly actions: readonly Action[] }
  /** Virtual seconds per second; 0 freezes time. */
  | { readonly type: 'time'; readonly pace: number }
  /** Replaces the cluster by a fresh one; without `seed`, with the same seed. */
  | { readonly type: 'reset'; readonly seed?: number }
  | { readonly type: 'status' };

/** The help text, from which the list of command names is also extracted. */
export const CONTROL_HELP = `stop 2, start 2          crash a member; restart it from its disk
pause 2, resume 2        freeze a member's process; resume it
cut 1-3                  drop all messages on a link; 1>3: one direction; 2: all links of a member
split 1,2|3,4,5          partition the network into these groups
slow 2 200ms             set the latency of a member's links; 1-3: of one link; all: of every link
heal                     restore all links; heal 1-3: one link
timeout 2                trigger a member's election timeout
reset, seed 7            start a fresh cluster; with another seed
time x10                 run at ten times real time; x0 freezes time
status                   show the member states and the leader

In place of a member's number, leader means the current leader: stop leader, slow leader 200ms
`;

const NAMES = [...CONTROL_HELP.matchAll(/(?:^|, )([a-z]+)(?=[ ,])(?=.* {2})/gm)].map(([, name]) => name);
const UNITS: Readonly<Record<string, SimTime>> = { us: 1, ms: MILLISECOND, s: SECOND };
const MAX_PACE = 100;
const MAX_SEED = 2 ** 32 - 1;
const MAX_LATENCY: SimTime = 60 * SECOND;

/** Parses one line. Fails with a message if it is malformed or names a member that does not exist. */
export function parseControlLine(line: string, context: ControlContext): Result<ControlCommand, string> {
  const [command = '', ...rest] = line.trim().split(/\s+/);
  const argument = rest.join(' ');
  switch (command) {
    case 'stop':
      return ofMember(argument, context, (member) => ({ type: 'crash', member }));
    case 'start':
      return ofMember(argument, context, (member) => ({ type: 'restart', member }));
    case 'pause':
    case 'resume':
      return ofMember(argument, context, (member) => ({ type: command, member }));
    case 'timeout':
      return ofMember(argument, context, (member) => ({ type: 'electionTimeout', members: [member] }));
    case 'cut':
      return ofLinks(argument, context, (links) => [{ type: 'cut', cause: 'hand', links }]);
    case 'split': {
      const named = resolveMembers(argument, context);
      if (!named.ok) return named;
      const links = linksBetweenGroups(named.value);
      return links === undefined
        ? fail(`split needs groups such as 1,2|3,4,5, not "${argument}"`)
        : act([{ type: 'cut', cause: 'hand', links }]);
    }
    case 'heal':
      // Only links that are cut or slowed: the run would record the others as actions too.
      return ofLinks(argument === '' ? 'all' : argument, context, (links) => [
        { type: 'heal', cause: 'all', links: links.filter(([from, to]) => context.isCut(from, to)) },
        { type: 'slow', links: links.filter(([from, to]) => context.isSlowed(from, to)) },
      ]);
    case 'slow': {
      const [, amount = '', unit = ''] = /^(\d{1,9}(?:\.\d+)?)(us|ms|s)$/.exec(rest.at(-1) ?? '') ?? [];
      const latency = Math.round(Number(amount) * (UNITS[unit] ?? 0));
      if (amount === '' || latency < 1 || latency > MAX_LATENCY)
        return fail(`slow needs a latency of up to 60s at the end, as in slow 2 200ms`);
      return ofLinks(rest.slice(0, -1).join(' ') || 'all', context, (links) => [{ type: 'slow', links, latency }]);
    }
    case 'time': {
      const pace = Number(/^x?(\d{1,3}(?:\.\d+)?)$/.exec(argument)?.[1] ?? Number.NaN);
      return pace <= MAX_PACE ? ok({ type: 'time', pace }) : fail(`time needs a speed from x0 to x${MAX_PACE}, not "${argument}"`);
    }
    case 'reset':
      return argument === '' ? ok({ type: 'reset' }) : fail(`reset takes no argument, not "${argument}"`);
    case 'seed':
      return /^\d{1,10}$/.test(argument) && Number(argument) <= MAX_SEED
        ? ok({ type: 'reset', seed: Number(argument) })
        : fail(`seed needs a number up to ${MAX_SEED}, not "${argument}"`);
    case 'status':
      return ok({ type: 'status' });
    default:
      return fail(`unknown word "${command}": there is ${NAMES.join(', ')}`);
  }
}

/** Drops actions that affect no link. */
function act(actions: readonly Action[]): Result<ControlCommand, string> {
  return ok({ type: 'act', actions: actions.filter((action) => !('links' in action) || action.links.length > 0) });
}

/** Replaces `leader` and `n2` by plain ordinals. Fails if a member does not exist. */
function resolveMembers(argument: string, { members, leader }: ControlContext): Result<string, string> {
  if (/\bleader\b/.test(argument) && leader === 0) return fail('there is no leader now');
  const named = argument.replace(/\bleader\b/g, `${leader}`).replace(/\bn(?=\d)/g, '');
  const unknown = named.match(/\d+/g)?.find((member) => !members.includes(Number(member)));
  return unknown === undefined ? ok(named) : fail(`there is no n${unknown}`);
}

function ofMember(argument: string, context: ControlContext, action: (member: number) => Action): Result<ControlCommand, string> {
  const named = resolveMembers(argument, context);
  if (!named.ok) return named;
  return /^\d$/.test(named.value)
    ? act([action(Number(named.value))])
    : fail(`a member is ${context.members.join(', ')} or leader, not "${argument}"`);
}

function ofLinks(
  argument: string,
  context: ControlContext,
  actions: (links: Links) => readonly Action[],
): Result<ControlCommand, string> {
  const named = resolveMembers(argument, context);
  if (!named.ok) return named;
  const { value } = named;
  // A single member means all its links.
  const isAlone = /^\d$/.test(value);
  const links = value === '' ? undefined : linksIn(isAlone ? 'all' : value);
  if (links === undefined) return fail(`links are written 1-3, 1>3 one way, or 1,2-3,4, not "${argument}"`);
  const isSelected = (link: Links[number]) =>
    link.every((member) => context.members.includes(member)) && (!isAlone || link.includes(Number(value)));
  return act(actions(links.filter(isSelected)));
}

/** All links between the groups of `1,2|3,4,5`; undefined if the text is malformed. */
function linksBetweenGroups(argument: string): Links | undefined {
  if (!/^[1-9](,[1-9])*(\|[1-9](,[1-9])*)+$/.test(argument)) return undefined;
  const parts = argument.split('|').map((part) => part.split(',').map(Number));
  if (new Set(parts.flat()).size < parts.flat().length) return undefined;
  return parts.flatMap((part, i) =>
    part.flatMap((from) => parts.filter((_, j) => j !== i).flatMap((others) => others.map((to) => [from, to] as const))),
  );
}
