/**
 * At thousands of moments of random runs, the facts of the headline and Now are those of the real members, and every
 * sentence of the page can be formatted in both languages. The Chinese ones are prose.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { drawPlan, momentsOf } from '../../src/cli/sim/claims/moments.ts';
import { ENGLISH, formatChangeRow, formatNow, loadMessages, type Messages } from '../../src/i18n/index.ts';
import { freshScenario } from '../../src/sim/index.ts';
import { changeRowsOf, type Frame, type MemberFrame, nowOf } from '../../src/view/index.ts';
import { seedsOf } from '../scale.ts';
import { flawsOfChinese } from './chineseProse.ts';
import { checkFacts, FACT_CHECKS, wrongFacts } from './facts.ts';
import { pageSentences } from './pageSentences.tsx';

/** Together with the first three, these seeds reach every check. In the last, an idle leader has a fast clock. */
const COVERING_SEEDS = [4, 7, 8, 21, 31, 37, 49, 79, 92];

/** The headline, the list of changes, Now, and the hints. */
function proseOf(frame: Frame, messages: Messages): readonly string[] {
  return [
    ...pageSentences(frame, ['statement', 'refusal', 'hint'], messages).map(([, sentence]) => sentence),
    ...changeRowsOf(frame).rows.map((row) => formatChangeRow(messages, row)),
    ...formatNow(messages, nowOf(frame)),
  ];
}

it('the facts are true, no sentence has a missing value, and Chinese is prose', async () => {
  const chinese = await loadMessages('zh');
  const languages = [ENGLISH, chinese];
  /** The first failure of each kind. */
  const failures = new Map<string, string>();
  const unreached = new Set(FACT_CHECKS);
  for (const seed of seedsOf(3, COVERING_SEEDS)) {
    const formatted = new Set<string>();
    for (const moment of momentsOf(drawPlan(seed), 200)) {
      const fail = (kind: string, detail: string) =>
        failures.set(kind, failures.get(kind) ?? `seed ${seed}, ${moment.frame.time} µs, ${kind}: ${detail}`);
      const facts = checkFacts(moment);
      for (const { name, data, holds } of facts) {
        unreached.delete(name);
        if (!holds) fail(name, JSON.stringify(data));
      }
      // Rendering dominates the time, so each seed formats one moment of each situation.
      const situation = facts.map(({ name }) => name).join();
      if (formatted.has(situation)) continue;
      formatted.add(situation);
      for (const [place, sentence] of languages.flatMap((messages) => pageSentences(moment.frame, undefined, messages)))
        if (/undefined|NaN|Infinity|\[object/.test(sentence)) fail(place, sentence);
      for (const text of proseOf(moment.frame, chinese)) for (const flaw of flawsOfChinese(text)) fail(flaw, text);
    }
  }
  expect([...failures.values()]).toEqual([]);
  expect([...unreached]).toEqual([]);
});

it.each<readonly [string, (member: MemberFrame) => Partial<MemberFrame>]>([
  ['term', ({ term }) => ({ term: term + 1 })],
  ['health', ({ role, health }) => ({ health: role === 'leader' ? 'stopped' : health })],
])('a frame with a wrong %s is caught', (_, change) => {
  const corrupt = (frame: Frame) => ({ ...frame, members: frame.members.map((member) => ({ ...member, ...change(member) })) });
  let wrong = 0;
  for (const { run, frame } of momentsOf({ scenario: freshScenario(5, 1), disturbances: [] }, 20))
    wrong += wrongFacts({ run, frame: corrupt(frame) }).length;
  expect(wrong).toBeGreaterThan(0);
});
