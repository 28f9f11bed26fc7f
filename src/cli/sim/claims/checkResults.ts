/** Plays a seed of `sim --claims` a second time, with random commands, and compares the page's results with the checkers' model. */
import { below, createPrng, pick } from '../../../base/index.ts';
import {
  actInline,
  callText,
  checkReleased,
  createInlineRun,
  createMonitor,
  isAtRowBudget,
  type JournalEntry,
  MILLISECOND,
  type Monitor,
  SECOND,
  type SimTime,
} from '../../../sim/index.ts';
import { type CommandResult, resultOf } from '../../../view/index.ts';
import { blockingFacts } from './blockingFacts.ts';
import { createRandomConsoles } from './drawCommands.ts';
import { drawSteps, END, START } from './drawSteps.ts';
import { electionTimeoutOf, MAX_ROWS } from './fork.ts';
import { type ClaimsPlan, followRun } from './moments.ts';
import { type ComparedFact, type FactKind, requestFacts } from './requestFacts.ts';

/**
 * All results so far are compared after this many steps, because a result can change, or become false, after its call has ended.
 */
const STEPS_PER_CHECK = 5;

export interface FalseResult {
  readonly time: SimTime;
  readonly command: string;
  readonly fact: FactKind;
  /** Both as JSON. */
  readonly stated: string;
  readonly actual: string;
  readonly result: CommandResult;
  readonly journal: readonly JournalEntry[];
}

export interface CheckedResults {
  /** The number of compared facts, by kind. A fact counts once for each value that a result gives it. */
  readonly facts: Readonly<Partial<Record<FactKind, number>>>;
  /** Results that could never be compared. */
  readonly undecidedResults: number;
  readonly falseResults: readonly FalseResult[];
}

/** @param select the page's selector, which a test can replace */
export function checkResults({ scenario, disturbances }: ClaimsPlan, select: typeof resultOf = resultOf): CheckedResults {
  const prng = createPrng(scenario.seed, 'results');
  const run = createInlineRun(scenario, { maxRows: MAX_ROWS });
  const { kernel } = run;
  const monitor = createMonitor(run);
  const consoles = createRandomConsoles(run);
  let baselineAt = 0;
  const frameAt = followRun(run, (released) => {
    const { baseline } = monitor.clients;
    checkReleased(monitor, released);
    if (monitor.clients.baseline !== baseline) baselineAt = kernel.now;
    consoles.dispatch(released);
  });
  const commands: { readonly at: SimTime; readonly actions?: undefined }[] = [];
  for (let at = START / 2; at < END + 2 * SECOND; at += below(prng, pick(prng, [40, 400]) * MILLISECOND)) commands.push({ at });
  const agenda = [...commands, ...drawSteps(scenario.seed, scenario.members, disturbances)].sort((a, b) => a.at - b.at);
  const tally: Tally = { facts: {}, counted: new Set(), isDecided: new Map(), falseResults: new Map() };
  for (const [step, { at, actions }] of agenda.entries()) {
    const frame = frameAt(Math.max(Math.round((at * electionTimeoutOf(scenario)) / SECOND), kernel.now + 1));
    if (isAtRowBudget(kernel)) break;
    for (const { action } of step % STEPS_PER_CHECK === 0 ? kernel.journal : []) {
      const result = action.type === 'call' ? select(frame, action.call) : undefined;
      if (action.type !== 'call' || result === undefined) continue;
      // The model keeps lost entries until a member applies others at their indexes.
      const hasLostEntries = (frame.losses?.at(-1)?.since ?? 0) > baselineAt;
      const isDecided = result.begunAt >= baselineAt && !hasLostEntries && isModelled(monitor, result);
      tally.isDecided.set(result.call, isDecided || tally.isDecided.get(result.call) === true);
      if (!isDecided) continue;
      for (const fact of blockingFacts(monitor, consoles, result) ?? requestFacts(monitor, action, result))
        addFact(tally, fact, result, () => ({ time: frame.time, command: callText(action.request), journal: [...kernel.journal] }));
    }
    if (actions === undefined) consoles.act(monitor.clients.model);
    else for (const action of actions(run)) actInline(run, action);
  }
  const undecidedResults = [...tally.isDecided.values()].filter((isDecided) => !isDecided).length;
  return { facts: tally.facts, undecidedResults, falseResults: [...tally.falseResults.values()] };
}

/** The model has one history. It says nothing about a replaced cluster, or once members or responses have contradicted it. */
function isModelled({ clients, findings }: Monitor, { call, member }: CommandResult): boolean {
  const process = clients.byCall.get(call)?.server ?? clients.slots[member]?.process;
  const isFollowed = process === undefined || process.baseline === clients.baseline;
  return isFollowed && clients.model.status === 'current' && findings.violations.length === 0;
}

interface Tally {
  readonly facts: Partial<Record<FactKind, number>>;
  readonly counted: Set<string>;
  /** By call. */
  readonly isDecided: Map<number, boolean>;
  /** The first false fact of each command. */
  readonly falseResults: Map<string, FalseResult>;
}

function addFact(
  { facts, counted, falseResults }: Tally,
  [fact, statedValue, actualValue]: ComparedFact,
  result: CommandResult,
  context: () => Pick<FalseResult, 'time' | 'command' | 'journal'>,
): void {
  const stated = JSON.stringify(statedValue ?? null);
  const actual = JSON.stringify(actualValue ?? null);
  // All calls of a `lock` have the same result.
  const command = `${result.client} ${result.begunAt}`;
  const key = `${command} ${fact} ${stated}`;
  if (!counted.has(key)) facts[fact] = (facts[fact] ?? 0) + 1;
  counted.add(key);
  if (stated !== actual && !falseResults.has(command)) falseResults.set(command, { ...context(), fact, stated, actual, result });
}
