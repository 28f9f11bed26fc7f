/** Maps an event of the causal event log to the decision that a member made at it. */
import type { CausalEvent, EventLog, EventOf, RaftStep } from '../../sim/index.ts';
import type { Decision, RuleUse } from './decision.ts';
import { stepUses } from './stepUses.ts';
import { decided, leaderCommitUse } from './uses.ts';

/**
 * Undefined if no rule decided anything at this event. An effect of a decision, such as a vote or a commit, has none of its own.
 *
 * @param log may be omitted for a receipt
 */
export function decisionOf(event: CausalEvent, log?: EventLog): Decision | undefined {
  const { member, uses: all } = usesAt(event, log);
  const uses = lastOfEachRule(all);
  const { id, at } = event;
  return uses.some(({ outcome }) => outcome === 'decided') ? { member, at, ref: { id, at }, uses } : undefined;
}

/** Every use of a rule at an event, in order; a rule may occur several times. */
export function usesAt(event: CausalEvent, log: EventLog | undefined): Pick<Decision, 'member' | 'uses'> {
  const steps = [...(event.kind === 'receive' ? [event] : []), ...(log?.localStepsOf(event) ?? [])];
  const member = steps[0]?.to ?? ('member' in event ? event.member : 0);
  return { member, uses: [...eventUses(event, steps[0], log), ...steps.flatMap((step) => [...stepUses(step)])] };
}

/** One fsync may bring a leader several of its own acknowledgements. A use that decided is preferred to a later one that passed. */
export function lastOfEachRule(uses: readonly RuleUse[]): RuleUse[] {
  return uses.filter((use) => {
    const same = uses.filter(({ rule }) => rule === use.rule);
    return use === (same.findLast(({ outcome }) => outcome === 'decided') ?? same.at(-1));
  });
}

function* eventUses(event: CausalEvent, step: RaftStep | undefined, log: EventLog | undefined): Generator<RuleUse> {
  switch (event.kind) {
    case 'timer':
      if (event.timer === 'election' && step !== undefined) yield* timeoutUses(event, step);
      else if (event.timer === 'checkQuorum') {
        const { active, config, hasQuorum } = event;
        yield decided({ rule: 'checkQuorum', step: 'checked', active, config, hasQuorum });
      }
      return;
    case 'fsync': {
      const { ballot, snapshot } = event;
      const last = event.entries.at(-1)?.last;
      const entries = last === undefined ? undefined : { first: Math.min(...event.entries.map(({ index }) => index)), last };
      if (ballot !== undefined || entries !== undefined || snapshot > 0)
        yield decided({ rule: 'persist', ballot, entries, snapshot });
      return;
    }
    case 'apply':
      if (event.entry !== undefined) yield decided({ rule: 'apply', index: event.index, commit: event.commit });
      if (event.entry !== undefined && event.entry.type !== 'EntryNormal' && log !== undefined) yield* configUses(event, log);
      return;
    case 'boot': {
      const { commit, durable, applied } = event.state;
      // A new cluster's first entries are committed before they are on disk.
      if (commit > 0 && commit <= durable) yield decided({ rule: 'persistedCommit', commit });
      if (applied > 0) yield decided({ rule: 'apply', index: applied, commit });
      return;
    }
    default:
      return;
  }
}

function* timeoutUses(
  timer: Extract<EventOf<'timer'>, { timer: 'election' }>,
  { before, after, replies }: RaftStep,
): Generator<RuleUse> {
  if (before.role === 'StateLeader') return;
  const { timeout, isForced, term, lead: leader } = timer;
  const rule = before.role === 'StateFollower' ? 'followerTimeout' : 'candidateTimeout';
  yield decided({ rule, timeout, isForced, term, leader, silence: timer.at - timer.leaderHeardAt });
  if (after.term > term) return;
  const isPreVote = after.role === 'StatePreCandidate' && (before.role !== after.role || replies.length > 0);
  yield decided(
    isPreVote ? { rule: 'preVote', step: 'started', term: term + 1 } : { rule: 'configAtApply', step: 'cannotCampaign' },
  );
}

/** A smaller quorum may let the leader commit at once. */
function* configUses(apply: EventOf<'apply'>, log: EventLog): Generator<RuleUse> {
  const effectsOf = (event: CausalEvent) => log.effectsOf(event, event.at + 1);
  const change = effectsOf(apply).find((effect) => effect.kind === 'config');
  if (change === undefined) return;
  yield decided({ rule: 'configAtApply', step: 'applied', index: apply.index, config: change.config });
  const commit = effectsOf(change).find((effect) => effect.kind === 'commit');
  if (commit === undefined) return;
  const { term, index, previous } = commit;
  const currentTerm = log.stateAt(apply.member, apply.at + 1)?.term ?? term;
  yield leaderCommitUse(commit, { quorumAt: { term, index }, currentTerm, before: previous, after: index });
}
