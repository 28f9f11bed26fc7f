/** Parsing, type checking and evaluation of lesson conditions, on a hand-built frame. */
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { CLUSTER_FUNCTIONS, compileCondition, compileGoal, describeActual, environmentOf, holds } from '../../src/lessons/index.ts';
import { scaled } from '../scale.ts';
import { frameOf, memberOf } from '../view/buildFrame.ts';

const members = [memberOf(1, '1 1 2', 2, { role: 'leader' }), memberOf(2, '1 1', 1), memberOf(3, '1', 1, { health: 'stopped' })];
const written = { owner: 'n2', code: '007', ttl: '5s', empty: '', both: 'a && b', flag: 'true' };
const changes = new Map(Object.entries(written).map(([key, value]) => [key, [{ index: 1, key, value }]]));
changes.set('x', [
  { index: 1, key: 'x', value: 'old' },
  { index: 2, key: 'x', value: 'new' },
]);
const observation = {
  frame: frameOf(members, { changes }),
  journal: [{ at: 0, order: 0, action: { type: 'crash', member: 3 } as const }],
};
const facts = environmentOf(observation);

const compile = (text: string) => compileCondition(text, { functions: CLUSTER_FUNCTIONS, members: [1, 2, 3], commands: [] });

function evaluate(text: string): boolean | string {
  const condition = compile(text);
  return condition.ok ? holds(condition.value, facts) : `${condition.error.at}: ${condition.error.message.en}`;
}

it.each([
  '1 + 2 == 3 && 5 - 2 - 1 == 2',
  '1 == 1 || 2 == 2 && 3 == 4',
  '!(1 == 2) && !!(2 > 1)',
  '60ms < 5s && 0.07s == 70ms && 0 < 1ms',
  'leader() == n1 && n1 == leader() && leader() == 1 && leader() > 0 && 0 != leader() && leaders() == 1',
  'role(n1) == leader && "stopped" == role(n3) && role(leader()) != role(2)',
  '2 s == 2000ms && 500\u00a0ms == 0.5s && 1 S == 1000 MS',
  '2 seconds == 2sec && 20 milliseconds == 0.02s && 2秒 == 2000 毫秒',
  'terms(n1) == 112 && last(n2) == 2 && termAt(n1, 3) == 2',
  'kv(n1, x) == new && kv(n2, "x") == \'old\' && kv(n1, y) == "" && kv(n1, both) == "a && b"',
  'kv(n1, owner) == n2 && kv(n1, ttl) == 5s && kv(n1, flag) == true',
  'kv(n1, code) == 007 && kv(n1, code) != 7 && kv(n1, code) > 6 && kv(n1, code) + 1 == 8',
  'keys(n1, e) == 1',
  'first(n1) == 1 && !snaps(n1) && voters() == 3 && quorum() == 2 && isVoter(n3) && !isLearner(n3)',
  'last(n3) == 1 && term(n3) == 1',
  '(commit(n3) > 0 || commit(n1) > 0) && !(commit(n3) > 0 && false)',
  'all(n => n < 3) && any(n => n == n2) && !any(n => n == n3)',
  'count(n => true) == 2 && count(n => false) == 0 && all(a => any(b => a != b))',
  'did(stop) == 1 && did(start) == 0 && did(timeout) == 0',
  'leader() && kv(n1, x) && !kv(n1, y) && (leader() > 0) == true',
])('holds: %s', (text) => {
  expect([evaluate(text), evaluate(`!(${text})`)]).toEqual([true, false]);
});

it.each([
  ['', '0: expected a value'],
  ['1 ==', '4: expected a value'],
  ['1 1', '2: expected &&, || or the end'],
  ['(1 == 1', '7: expected )'],
  ['kv(n1 x)', '6: expected a comma or )'],
  ['1 = 1', '2: expected =='],
  ['since() > 25 min', '10: expected a number, or a time in ms or s'],
  ['since() > 2 sx', '12: expected &&, || or the end'],
  ['since() > 2s\u200e', '12: unexpected invisible character (U+200E): delete it'],
  ['since() > 5m', '10: expected a number, or a time in ms or s'],
  ['kv(n1, "x) == 1', '7: this quote is never closed'],
  ['('.repeat(100_000), '500: a condition has at most 500 tokens'],
  ['term(n4) > 0', '5: unknown member n4 (known: n1, n2, n3)'],
  ['leader() != n12', '12: unknown member n12'],
  ['vote(n1) != 7', '12: unknown member 7'],
  ['term(0) == 0', '5: unknown member 0'],
  ['all(n => term(m) > 0)', '14: unknown member m'],
  ['leader() != "n2"', '12: expected a member, without quotes'],
  ['role(n1) != Leader', '12: unknown role Leader; did you mean leader?'],
  ['"learner" != role(n1)', '0: unknown role learner'],
  ['did(crash) == 0', '4: unknown action crash'],
  ['comit(n1) > 0', '0: unknown function comit; did you mean commit?'],
  ['constructor() > 0', '0: unknown function constructor'],
  ['leader', '0: leader is a function: write leader(…)'],
  ['leader != n2', '0: leader is a function'],
  ['0 != leaders', '5: leaders is a function'],
  ['term(n1) != commit', '12: commit is a function'],
  ['leader() && ready', '12: unknown word ready'],
  ['"leader() > 0"', '0: this is a text, not a condition'],
  ['role(n1)', '0: this is a role, not a condition'],
  ['all(n => commit(n))', '9: this is a number, not a condition'],
  ['since() > 3', '10: a time needs a unit: 3s or 3ms'],
  ['1.5 < parted()', '0: a time needs a unit'],
  ['since() - 1 > 2s', '10: a time needs a unit'],
  ['term(n1) < 5s', '11: expected a number'],
  ['term(n1) != n2', '12: expected a number'],
  ['since() > term(n1)', '10: expected a time, but this is a number'],
  ['role(n1) > follower', '0: > cannot be applied to a role'],
  ['0 < term(n1) < 3', '0: < cannot be applied to true or false'],
  ['!leader() == n2', '13: expected true or false'],
  ['kv(n1, my-key) != 1', '7: unknown word my (put text in quotes)'],
  [`kv(n1, x) != "${'v'.repeat(200)}"`, '13: only values shorter than 128 bytes'],
  ['commit() == 0', '0: commit takes a member'],
  ['leader(n1) > 0', '0: leader takes no arguments'],
  ['all(term(n1) > 0)', '0: write all(n => CONDITION)'],
  ['n => true', '0: => can be used only inside'],
])('rejects case %#', (text, message) => {
  expect(String(evaluate(text)).slice(0, message.length)).toBe(message);
});

function actual(text: string): string | false {
  const condition = compile(text);
  return condition.ok && describeActual(condition.value, facts);
}

it.each([
  ['last(n1) == 4', '3'],
  ['4 == last(n1)', '3'],
  ['last(n1) == 3 && kv(n1, x) == y', '“new” in the clause kv(n1, x) == y'],
  ['kv(n1, absent) < 5', '“”'],
  ['0 >= kv(n1, absent)', '“”'],
  ['since() + 3s < 100ms', '3s'],
  ['since() + 45.5ms > 1s', '45.5ms'],
])('reports the value that makes %s false', (text, value) => {
  expect([evaluate(text), actual(text)]).toEqual([false, value]);
});

it.each([
  ['kv(n3, x) != 1', 'n3 is stopped'],
  ['keys(n3, x) == 0', 'n3 is stopped'],
  ['commit(n3) == 0 && true', 'n3 is stopped in the clause commit(n3) == 0'],
  ['false || applied(n3) < applied(n1)', 'n3 is stopped'],
  ['all(n => commit(n) >= commit(n3))', 'n3 is stopped'],
  ['count(n => match(n3, n) > 0) == 0', 'n3 is stopped'],
  ['match(n2, n1) == 0', 'n2 is not a leader'],
  ['term(vote(n1)) == 0', 'term was called with no member (0)'],
  ['kv(n1, absent) + 1 == 1', '“” is not a number below 2^53'],
  ['7587869753155614981 >= 7587869753155614985', 'numbers beyond 2^53 cannot be compared exactly'],
])('neither %s nor its negation holds', (text, reason) => {
  expect([evaluate(text), evaluate(`!(${text})`), actual(text)]).toEqual([false, false, `no value: ${reason}`]);
});

it('evaluates a goal for the page', () => {
  const goals = ['leader() == n1', 'leader() == n9', 'commit(n3) == 0'].map((text) => compileGoal(text));
  expect(goals.map((goal) => goal.ok && holds(goal.value, environmentOf(observation)))).toEqual([true, false, false]);
});

it('fuzz: any text is rejected at a position inside it, or evaluates without an exception', { tags: 'long' }, async () => {
  const atom = fc.constantFrom(
    ...'n1 n3 n7 n 0 2 1.5 5s x "a" leader stop true leader() since() term(n1) role(n) kv(n1,x)'.split(' '),
  );
  const name = fc.constantFrom(...Object.keys(CLUSTER_FUNCTIONS), 'all', 'count', 'toString');
  const operator = fc.constantFrom(...'&& || == != < >= + -'.split(' '));
  const { expression } = fc.letrec<{ expression: string }>((tie) => ({
    expression: fc.oneof(
      { maxDepth: 3 },
      atom,
      fc.tuple(tie('expression'), operator, tie('expression')).map((parts) => parts.join(' ')),
      fc.tuple(name, fc.array(tie('expression'), { maxLength: 2 })).map(([called, args]) => `${called}(${args})`),
      fc.tuple(fc.constantFrom('!(', 'any(n => '), tie('expression')).map(([open, inner]) => `${open}${inner})`),
    ),
  }));
  const damaged = fc
    .tuple(expression, fc.nat(30), fc.string({ unit: 'binary', maxLength: 1 }))
    .map(([text, at, inserted]) => text.slice(0, at) + inserted + text.slice(at + 1));
  const counts = { accepted: 0, rejected: 0 };
  const property = fc.property(fc.oneof(expression, damaged, fc.string()), (text) => {
    const condition = compile(text);
    counts[condition.ok ? 'accepted' : 'rejected']++;
    if (!condition.ok) return condition.error.at >= 0 && condition.error.at <= text.length;
    const negated = compile(`!(${text})`);
    if (!negated.ok) return false;
    const hasValue = !describeActual(negated.value, facts).startsWith('no value');
    return Number(holds(negated.value, facts)) + Number(holds(condition.value, facts)) === Number(hasValue);
  });
  await fc.assert(property, { numRuns: scaled(1_000) });
  expect(Math.min(counts.accepted, counts.rejected)).toBeGreaterThan(10);
});
