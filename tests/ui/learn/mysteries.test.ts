// Find the bug: each mystery can be solved by stepping, and no sentence marks the answer.
/** @module-tag long */
import { describe, expect, test } from 'vitest';
import { en } from '../../../src/i18n/en/index.ts';
import { explainPick, explainUse, withNeutralRules } from '../../../src/i18n/index.ts';
import { zh } from '../../../src/i18n/zh/index.ts';
import { loadLabRun } from '../../../src/lessons/index.ts';
import type { SavedRun } from '../../../src/runs/index.ts';
import { createHistory, eventLogOf, replayHistory } from '../../../src/sim/index.ts';
import { SWITCH_TABLE } from '../../../src/ui/components/unsafe/switchTable.ts';
import { MYSTERIES } from '../../../src/ui/learn/lab/mystery/mysteries.ts';
import { brokenUse, type Decision, decisionOf, firstBrokenDecision, nextStep, rulesRemovedBy } from '../../../src/view/index.ts';

function replay({ scenario, journal, end }: SavedRun) {
  const history = createHistory(scenario);
  replayHistory(history, journal, end);
  const log = eventLogOf(history);
  return { log, decisions: [...log.between(0, end)].flatMap((event) => decisionOf(event, log) ?? []) };
}

test('the numbers have no gap or duplicate, and released links keep their switch', () => {
  expect(MYSTERIES.map((name) => SWITCH_TABLE[name].listing.mystery)).toEqual(MYSTERIES.map((_, i) => i + 1));
  expect(MYSTERIES.slice(0, 14)).toEqual([
    'last-term-only',
    'never-step-down',
    'match-from-log-length',
    'keep-vote',
    'obey-old-leader',
    'strictly-newer-log',
    'count-stale-votes',
    'commit-scan-stops',
    'longest-log-wins',
    'always-truncate',
    'term-and-length',
    'skip-prev-log-check',
    'commit-old-term-entries',
    'skip-up-to-date-check',
  ]);
});

test('the answer to a PreVote is not called a vote', async () => {
  const sentences = replay((await loadLabRun('commit-old-term-entries')).run)
    .decisions.filter(({ uses }) => uses.some(({ rule }) => rule === 'preVote'))
    .flatMap(({ member, uses }) => uses.flatMap((use) => [en, zh].map((texts) => explainUse(texts, member, use).full)))
    .join();
  expect(sentences).toContain('n3 rejected n1’s request:');
  expect(sentences).not.toMatch(/for a vote|its vote\b|no vote:|投票请求|没有投票给|选票/);
});

describe.each(MYSTERIES)('%s', async (name) => {
  const { run } = await loadLabRun(name);

  test('the first right pick is where the run parts from one with the rule restored, which has none', () => {
    const { log, decisions } = replay(run);
    const restored = replay({ ...run, scenario: { ...run.scenario, unsafe: [] } }).decisions;
    expect(restored.filter(brokenUse)).toEqual([]);
    const parting = decisions.find((decision, i) => JSON.stringify(decision) !== JSON.stringify(restored[i]));
    expect(firstBrokenDecision(log, run.end)).toEqual(parting);
    expect([...new Set(decisions.flatMap((decision) => brokenUse(decision)?.rule ?? []))]).toEqual(rulesRemovedBy(name));
  });

  test('it opens before the first mistake', () => {
    expect(firstBrokenDecision(replay(run).log, run.end)?.at).toBeGreaterThan(run.place.at);
  });

  test('stepping reaches a right pick', () => {
    const { log } = replay(run);
    const shown: Decision[] = [];
    for (let step = nextStep(log, run.place.at, run.end); step && step.at < run.end; step = nextStep(log, step.at, run.end))
      shown.push(...step.decisions);
    expect(shown.some(brokenUse)).toBe(true);
  });

  test('only a pick says whether a decision is right', () => {
    for (const decision of replay(run).decisions) {
      expect(explainPick(en, decision)).toMatch(brokenUse(decision) ? /^This decision breaks/ : /^Not the bug/);
      const sentences = [en, zh].flatMap((messages) =>
        decision.uses.map((use) => explainUse(withNeutralRules(messages), decision.member, use)),
      );
      expect(JSON.stringify(sentences)).not.toMatch(
        /anyway|although|despite|up to date|stepping down|votedFor stayed|尽管|够新|却/,
      );
    }
  });
});
