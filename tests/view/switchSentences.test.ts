/**
 * Along the lab's prepared runs, the page states what happened, and cites no rule that the switch has changed.
 *
 * @module-tag long
 */
import { expect, it } from 'vitest';
import { ENGLISH, formatNow } from '../../src/i18n/index.ts';
import { loadLabRun } from '../../src/lessons/index.ts';
import { createInlineRun, MILLISECOND, SECOND, type UnsafeSwitch } from '../../src/sim/index.ts';
import { answerWhy, clusterQuestions, explain, fateOf, headlineQuestion, nowOf } from '../../src/view/index.ts';
import { seedsOf } from '../scale.ts';
import { observe, playerOf } from './observedRun.ts';
import { pageSentences } from './pageSentences.tsx';
import { sourceOf } from './why/answerLines.ts';
import { TEXTS } from './why/texts.ts';

/** The headline, Now, refused votes, and the answers about each new headline and the calls. */
async function textOf(name: UnsafeSwitch): Promise<string> {
  const { scenario, journal, end } = (await loadLabRun(name)).run;
  const advance = observe(createInlineRun(scenario, { journal }));
  const sentences = new Set<string>();
  for (let at = SECOND / 2; at < Math.min(end, 6 * SECOND); at += 10 * MILLISECOND) {
    const { run, frame } = advance(at);
    const known = sentences.size;
    for (const [, sentence] of pageSentences(frame, ['statement', 'now', 'refusal'])) sentences.add(sentence);
    if (sentences.size === known) continue;
    const calls = frame.calls.map(({ id }) => ({ type: 'call', call: id }) as const);
    for (const subject of [headlineQuestion(frame, explain(frame), journal) ?? [], clusterQuestions(frame), calls].flat()) {
      const { summary = [], statements = [] } = answerWhy(sourceOf({ run }), at, subject, false) ?? {};
      for (const statement of [...summary, ...statements]) sentences.add(TEXTS.en.explanation(statement));
    }
  }
  return [...sentences].join('\n');
}

it.each<readonly [UnsafeSwitch, RegExp, RegExp]>([
  ['longest-log-wins', /lacks committed entry/, /at least as up to date|can be elected/],
  ['never-step-down', /lead the same term/, /steps down/],
  ['match-from-log-length', /has committed up to entry/, /majority has (entry \d+|it) on disk/],
  ['obey-old-leader', /conflicts with an entry that is committed/, /ignores? its entries|never be committed/],
  ['append-clears-vote', /lead the same term/, /once per term/],
  ['strictly-newer-log', /its log ended at (entry \d+ \(term \d+\)), n\d’s at \1/, /’s only|may fail|becomes leader/],
  ['term-and-length', /its log ended at/, /’s only|may fail/],
  ['keep-vote', /its votedFor was/, /already voted|are split|is lost if|failure can stop/],
  ['commit-scan-stops', /its first uncommitted entry/, /also commits|needs (0|-\d) more/],
])('%s', async (name, stated, untrue) => {
  const text = await textOf(name);
  expect(text).toMatch(stated);
  expect(text).not.toMatch(untrue);
  expect(text).not.toContain(name);
});

it('calls no entry lost while a switch may still commit it', async () => {
  const { scenario, journal, end } = (await loadLabRun('obey-old-leader')).run;
  const { frame } = observe(createInlineRun(scenario, { journal }))(end);
  expect(fateOf({ ...frame, unsafe: [] }, { term: 1, index: 99 })).toBe('doomed');
  expect(fateOf(frame, { term: 1, index: 99 })).toBe('open');
});

it.each<readonly [UnsafeSwitch, string]>([
  ['commit-scan-stops', 'n2 commits nothing after entry 2, however many acks arrive'],
  ['keep-vote', 'No one can win an election'],
  ['strictly-newer-log', 'No one can win an election'],
  ['term-and-length', 'No one can win an election'],
])('Now says that the run of %s is stuck, and it stays stuck', async (name, stated) => {
  const { scenario, journal, end } = (await loadLabRun(name)).run;
  const advance = observe(createInlineRun(scenario, { journal }));
  const frames = Array.from({ length: end / (50 * MILLISECOND) }, (_, i) => advance((i + 1) * 50 * MILLISECOND).frame);
  const stuck = [...frames, advance(end + 20 * SECOND).frame].map((frame) => ({
    isStated: formatNow(ENGLISH, nowOf(frame)).includes(stated),
    progress: [frame.lastLedTerm, frame.highestCommitIndex],
  }));
  const [first, ...later] = stuck.slice(stuck.findIndex(({ isStated }) => isStated));
  expect(first?.isStated).toBe(true);
  for (const each of later) expect(each).toEqual(first);
});

it.each<UnsafeSwitch>(['keep-vote', 'strictly-newer-log', 'term-and-length'])(
  'with %s, no leader is elected after Now has ruled that out',
  async (name) => {
    const { scenario } = (await loadLabRun(name)).run;
    for (const seed of seedsOf(6)) {
      const play = playerOf(createInlineRun({ ...scenario, seed, members: 5, electionTimeouts: {}, jitter: 5 * MILLISECOND }));
      for (const fault of ['crash', 'restart', 'crash'] as const) {
        play(0, { type: fault, member: 1 });
        const frames = Array.from({ length: 200 }, () => play(20 * MILLISECOND));
        const stuck = frames.find((frame) => nowOf(frame).leaderStatus.type === 'noElection');
        if (stuck !== undefined) expect(frames.at(-1)?.lastLedTerm).toBe(stuck.lastLedTerm);
      }
    }
  },
);
