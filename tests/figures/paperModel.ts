/** A brute-force model of the paper's rules, and a checker of histories. Neither shares code with src/figures. */
import assert from 'node:assert/strict';
import type { Figure, FigureVerdict, TermStep, Terms } from '../../src/figures/index.ts';

type Logs = readonly Terms[];

/** The same for all orders of the members. */
export function keyOf(logs: Logs): string {
  return logs
    .map((log) => log.join(' '))
    .sort()
    .join('/');
}

function grantsVote(voter: Terms, candidate: Terms): boolean {
  const mine = voter.at(-1) ?? 0;
  const theirs = candidate.at(-1) ?? 0;
  return theirs > mine || (theirs === mine && candidate.length >= voter.length);
}

export function electableIn(logs: Logs): number[] {
  return logs.flatMap((log, i) => (2 * logs.filter((voter) => grantsVote(voter, log)).length > logs.length ? [i + 1] : []));
}

/** Figure 2: deletes a conflicting entry with all that follow it, and appends the new ones. */
function appendEntries(log: Terms, entries: Terms): Terms {
  const result = [...log];
  for (const [i, term] of entries.entries()) if (result[i] !== term) result.splice(i, result.length, term);
  return result;
}

/** Adds to `states` every state that one more term can lead to. */
function addTerm(states: Map<string, Logs>, term: number, maxAppended: (log: Terms) => number): void {
  for (const logs of [...states.values()]) {
    for (const leader of electableIn(logs)) {
      const elected = logs[leader - 1] ?? [];
      for (let count = 0; count <= maxAppended(elected); count++) {
        const leaderLog = [...elected, ...new Array<number>(count).fill(term)];
        let outcomes: Logs[] = [[leaderLog]];
        for (const log of logs.filter((_, i) => i !== leader - 1)) {
          const received = leaderLog.map((_, i) => appendEntries(log, leaderLog.slice(0, i + 1)));
          const options = [log, ...received.filter((each) => each.join() !== log.join())];
          outcomes = outcomes.flatMap((outcome) => options.map((option) => [...outcome, option]));
        }
        for (const outcome of outcomes) states.set(keyOf(outcome), outcome);
      }
    }
  }
}

/** The first term by which each state can occur, by its key. */
export function explore(members: number, maxLength: number, maxTerm: number): Map<string, number> {
  const start = Array.from({ length: members }, () => []);
  const states = new Map<string, Logs>([[keyOf(start), start]]);
  const firstTerms = new Map([[keyOf(start), 0]]);
  for (let term = 1; term <= maxTerm; term++) {
    addTerm(states, term, (log) => maxLength - log.length);
    for (const key of states.keys()) if (!firstTerms.has(key)) firstTerms.set(key, term);
  }
  return firstTerms;
}

/** The number of entries that all leaders have, up to `terms` + 1 elections from now. */
export function safeIndexOf(logs: Logs, terms: number): number {
  const states = new Map([[keyOf(logs), logs]]);
  for (let i = 1; i <= terms; i++) addTerm(states, Math.max(0, ...logs.flat()) + i, () => 1);
  const leaders = [...states.values()].flatMap((state) => electableIn(state).map((member) => state[member - 1] ?? []));
  const [first = []] = leaders;
  const differing = first.findIndex((term, i) => leaders.some((log) => log[i] !== term));
  return differing < 0 ? first.length : differing;
}

/** Replays steps and throws at the first that breaks a rule. Returns the last logs. */
function replay(start: Logs, startTerm: number, steps: readonly TermStep[]): Logs {
  const logs = [...start];
  let term = startTerm;
  for (const step of steps) {
    assert(Number.isInteger(step.term) && step.term > term, 'terms increase');
    term = step.term;
    const elected = logs[step.leader - 1] ?? assert.fail('the leader is a member');
    assert(step.voters.includes(step.leader) && 2 * new Set(step.voters).size > logs.length, 'a majority votes');
    for (const voter of step.voters)
      assert(grantsVote(logs[voter - 1] ?? assert.fail('a voter is a member'), elected), 'a vote is granted');
    const leaderLog = [...elected, ...new Array<number>(step.appended).fill(term)];
    logs[step.leader - 1] = leaderLog;
    for (const { member, upTo } of step.replicated) {
      assert(upTo <= leaderLog.length, 'the leader has what it sends');
      logs[member - 1] = appendEntries(logs[member - 1] ?? [], leaderLog.slice(0, upTo));
    }
    assert.deepEqual(step.logs, logs);
  }
  return logs;
}

/** Throws unless the history leads to the figure, and each entry is either safe or lost by a future. */
export function checkVerdict({ logs, unknown, term }: Figure, verdict: FigureVerdict): void {
  if (!verdict.possible) return;
  const { history } = verdict;
  assert.deepEqual(
    replay(
      logs.map(() => []),
      0,
      history,
    ).map((log, i) => (unknown?.[i] ? [] : log)),
    logs,
  );
  const lastTerm = history.at(-1)?.term ?? 0;
  assert(lastTerm <= (term ?? lastTerm), 'the history ends by the current term');
  assert.equal(verdict.safety === undefined, unknown?.includes(true) ?? false, 'the other answers need every log');
  if (verdict.safety === undefined) return;
  const { safety, candidacies } = verdict;
  assert.deepEqual(
    candidacies.filter(({ canWin }) => canWin).map(({ member }) => member),
    electableIn(logs),
  );
  for (const loss of safety.losses) {
    assert(
      replay(logs, term ?? lastTerm, loss.future).every((log) => log[loss.index - 1] !== loss.term),
      'the entry is lost',
    );
  }
  for (const log of logs) {
    const unsafe = log.findIndex((each, i) => each !== safety.prefix[i]);
    assert(
      unsafe < 0 || safety.losses.some((loss) => loss.index === unsafe + 1 && loss.term === log[unsafe]),
      'an unsafe entry has a future',
    );
  }
}
