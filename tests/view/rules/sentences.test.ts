/**
 * The sentences of every use of a rule in random runs, and the rule that each event of a member results from.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { ENGLISH, explainUse } from '../../../src/i18n/index.ts';
import { zh } from '../../../src/i18n/zh/index.ts';
import { type CausalEvent, eventLogOf } from '../../../src/sim/index.ts';
import { decisionOf } from '../../../src/view/index.ts';
import { ruleBehind } from '../../../src/view/rules/ruleBehind.ts';
import { seedsOf } from '../../scale.ts';
import { rulesRun } from './rulesRun.ts';

const MAX_SHORT_LENGTH = 28;
const UNSAFE = ['skip-up-to-date-check', 'commit-old-term-entries', 'skip-prev-log-check', 'always-truncate'] as const;

function needsRule(event: CausalEvent): boolean {
  if (event.kind === 'role') return !['boot', 'voted', 'removed', 'leaderHeard'].includes(event.reason);
  return event.kind === 'vote' || event.kind === 'truncate';
}

it('each use has a label, and one sentence that names the member; each vote, truncation and campaign has a rule', () => {
  const problems = new Set<string>();
  const rules = new Set<string>();
  for (const seed of seedsOf(3)) {
    const history = rulesRun(seed, seed % 3 === 0 ? UNSAFE : []);
    const log = eventLogOf(history);
    for (const event of log.between(0, history.run.kernel.now)) {
      if (needsRule(event) && ruleBehind(log, event) === undefined) problems.add(`seed ${seed}: no rule for ${event.id}`);
      const { member = 0, uses = [] } = decisionOf(event, log) ?? {};
      for (const use of uses)
        for (const messages of [ENGLISH, zh]) {
          rules.add(use.rule);
          const { short, full } = explainUse(messages, member, use);
          if (short.length > MAX_SHORT_LENGTH || /^$|[.。]$|undefined/.test(short)) problems.add(short);
          if (!full.includes(`n${member}`) || !/[.。]$/.test(full) || /\. |。.|undefined|NaN| {2}/.test(full)) problems.add(full);
        }
    }
  }
  expect([...problems]).toEqual([]);
  expect(rules.size).toBeGreaterThan(30);
});
