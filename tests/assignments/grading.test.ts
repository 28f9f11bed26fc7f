import { describe, expect, it } from 'vitest';
import {
  type Assignment,
  attemptOf,
  collect,
  digestOf,
  gradedOf,
  judgeSubmission,
  type Received,
  runOfAttempt,
  writeCsv,
} from '../../src/assignments/index.ts';
import { assert, type Bytes, utf8Decode } from '../../src/base/index.ts';
import { ENGLISH } from '../../src/i18n/index.ts';
import { judgeChallenge } from '../../src/lessons/index.ts';
import { readRunFile, toRunFile } from '../../src/runs/index.ts';
import { createGradingSession } from '../../src/ui/learn/assignments/grading/gradingSession.ts';
import { readLinks } from '../../src/ui/learn/assignments/grading/openGrading.ts';
import { ASSIGNMENT, assignmentIn, bytesOf, readOne, submissionFile, submissionIn } from './support.ts';

const receive = (files: Readonly<Record<string, Bytes>>): Received[] =>
  Object.entries(files).map(([source, file]) => ({ source, read: readOne(file) }));

function grade(file: Bytes, assignment: Assignment = ASSIGNMENT) {
  const [accepted] = collect(assignment, receive({ file })).accepted;
  assert(accepted !== undefined, 'the submission is accepted');
  return gradedOf(assignment, accepted, judgeSubmission({ assignment, submission: accepted.submission }));
}

const withAttempt = (attempt: object, fields: object = {}) => submissionFile({ items: [{}, { attempt }, {}], ...fields });
const put = (at: number) => ({ at, put: ['x', '1'], call: 2 });
const [, ITEM] = ASSIGNMENT.items;
assert(ITEM?.type === 'challenge', 'the second item is the challenge');

describe('grading', () => {
  it('replays the frozen submission', () => {
    expect(grade(bytesOf('submission-1.json'))).toMatchObject({
      passed: { count: 1, of: 1 },
      right: { count: 2, of: 3 },
      items: [{ answers: [0, undefined] }, { isPassed: true, seconds: 4.023 }, { answers: [1] }],
    });
  });

  it('ignores a forged result', () => {
    const claims = { passed: true, verdict: { outcome: 'solved' } };
    const file = withAttempt({ journal: [put(3)], end: 9, ...claims }, claims);
    expect(grade(file).items[1]).toMatchObject({ isPassed: false, verdict: { outcome: 'unfinished' } });
  });

  it('fails an attempt that was made in a changed scenario', () => {
    const json = JSON.parse(utf8Decode(bytesOf('assignment-1.json')));
    Object.assign(json.items[1].challenge, { scenario: { members: 5, jitter: 0, electionTimeouts: { 1: [10] } } });
    const easier = assignmentIn(Buffer.from(JSON.stringify(json)).toString('latin1'));
    const attempt = { journal: [put(3)], end: 9, scenario: { members: 5 } };
    const honest = withAttempt(attempt, { assignment: digestOf(easier) });
    expect(grade(honest, easier).passed.count).toBe(1);
    expect(collect(ASSIGNMENT, receive({ honest })).rejected).toMatchObject([{ cause: { code: 'otherAssignment' } }]);
    expect(grade(withAttempt(attempt)).passed.count).toBe(0);
  });

  it.each([
    ['solved', [{ at: 2.1, start: 2 }, put(6)], 7],
    ['changedStart', [{ at: 1.9, start: 2 }, put(6)], 7],
    ['forbidden', [{ at: 2.1, start: 2 }, { at: 3, electionTimeout: [1] }, put(6)], 7],
    ['timeout', [{ at: 2.1, start: 2 }, put(12.5)], 14],
    ['invalid', [{ at: 3, put: ['x', '1'], call: 1 }], 7],
  ])('gives the verdict %s, and a run that can be opened', (outcome, journal, end) => {
    const file = withAttempt({ journal, end });
    const [, result] = grade(file).items;
    const attempt = submissionIn(file).items[1]?.attempt;
    assert(result?.type === 'challenge' && result.verdict !== undefined && attempt !== undefined, 'it was attempted');
    expect([result.verdict.outcome, result.isPassed]).toEqual([outcome, outcome === 'solved']);

    const written = toRunFile(runOfAttempt(ITEM.challenge, attempt, result.verdict));
    const read = written.ok ? readRunFile(written.value) : written;
    assert(read.ok, JSON.stringify(read));
    const { run } = read.value;
    const isReplayable = outcome !== 'changedStart' && outcome !== 'invalid';
    expect(judgeChallenge(ITEM.challenge, run.journal, run.end).outcome).toBe(isReplayable ? outcome : 'unfinished');
    if (outcome === 'solved') expect(attemptOf(ITEM.challenge, run.journal, attempt.end)).toEqual(attempt);
  });

  it('names what it does not grade, and keeps different submissions of one name', () => {
    const { accepted, rejected } = collect(
      ASSIGNMENT,
      receive({
        assignment: bytesOf('assignment-1.txt'),
        first: bytesOf('submission-1.json'),
        link: bytesOf('submission-1.txt'),
        second: submissionFile({ name: '张\u3000三' }),
        other: submissionFile({ name: 'Li' }),
        short: submissionFile({ items: [{}] }),
        noSuchAnswer: submissionFile({ items: [{ answers: [2] }, {}, {}] }),
        damaged: '{',
      }),
    );
    expect(accepted.map(({ source, hasSharedName }) => `${source} ${hasSharedName}`)).toEqual([
      'first true',
      'second true',
      'other false',
    ]);
    expect(rejected).toMatchObject([
      { source: 'assignment', cause: { code: 'onlyAssignment' } },
      { source: 'link', cause: { code: 'duplicate', of: 'first' } },
      { source: 'short', cause: { code: 'mismatch' } },
      { source: 'noSuchAnswer', cause: { code: 'mismatch' } },
      { source: 'damaged', cause: { code: 'syntax' } },
    ]);
  });
});

it('flags the same answers, actions and times under another name, unless they can be equal by chance', () => {
  const submissionOf = (name: string, at: number | undefined, end = 7, answers = [0]) =>
    submissionFile({ name, items: [{ answers }, at === undefined ? {} : { attempt: { journal: [{ at, start: 2 }], end } }, {}] });
  const files = [
    ...[
      submissionOf('Ann', 2.1),
      submissionOf('Bo', 2.1, 9),
      submissionOf('ANN', 2.1),
      submissionOf('Later', 2.100001),
      submissionOf('Other answer', 2.1, 7, [1]),
    ],
    ...[
      submissionOf('At the start 1', 2),
      submissionOf('At the start 2', 2),
      submissionOf('Answers 1', undefined),
      submissionOf('Answers 2', undefined),
    ],
  ];
  const { accepted } = collect(ASSIGNMENT, receive(Object.fromEntries(files.entries())));
  expect(accepted.map(({ identicalTo }) => identicalTo.join())).toEqual(['Bo', 'Ann,ANN', 'Bo', '', '', '', '', '', '']);
});

it('writes CSV in which names stay text', () => {
  const names = ['=1+1', ' @a', '＋1', 'a;-b', '\t=x', '007', 'O"Neil, 张\x1b\u202e', 2];
  expect(utf8Decode(writeCsv([names, ['a']]))).toContain(
    `"'=1+1","' @a","'＋1","a;'-b","' =x","'007","O""Neil, 张\ufffd\ufffd",2\r\n"a"\r\n`,
  );
  expect(writeCsv([['20260000001', '202600000001', '21E034']])).toContain(`"20260000001","'202600000001","'21E034"`);
  expect(writeCsv([])).toBe('\xef\xbb\xbf');
});

describe('grading on the page', () => {
  const settled = () => new Promise((resolve) => setImmediate(resolve));

  it('waits for the assignment, replays each submission once, and resumes after a failure', async () => {
    const replayed: string[] = [];
    let isBroken = false;
    const session = createGradingSession(async () => ({
      stop() {},
      graders: [
        async (task) => {
          if (isBroken) throw new Error('offline');
          replayed.push(task.submission.name);
          return judgeSubmission(task);
        },
      ],
    }));
    const state = session.store.getState;
    session.add(receive({ a: bytesOf('submission-1.json') }), [{ ...ASSIGNMENT, title: 'Unrelated' }]);
    expect(state()).toMatchObject({ chosen: undefined, graded: [], rejected: [] });
    session.add([], [ASSIGNMENT]);
    expect(state().progress).toEqual({ done: 0, count: 1 });
    await settled();

    isBroken = true;
    session.add(receive({ b: submissionFile({ name: 'Ann' }) }));
    await settled();
    expect(state()).toMatchObject({ failure: 'offline', graded: [{ source: 'a' }] });
    isBroken = false;
    session.retry();
    await settled();
    expect(state().graded.map(({ passed }) => passed.count)).toEqual([1, 1]);
    expect(replayed).toEqual(['张三', 'Ann']);

    expect(session.hasUnsavedResults()).toBe(true);
    session.markSaved();
    session.retry();
    expect(session.hasUnsavedResults()).toBe(false);
  });

  it('undoes Clear, also after the dialog has reopened, until other documents are added', async () => {
    const session = createGradingSession(async () => ({ stop() {}, graders: [async (task) => judgeSubmission(task)] }));
    const state = session.store.getState;
    session.choose(ASSIGNMENT);
    session.add(receive({ a: bytesOf('submission-1.json') }));
    await settled();
    const before = state();
    expect(before.graded).toHaveLength(1);
    session.clear();
    session.add([]);
    expect(state()).toMatchObject({ chosen: undefined, graded: [] });
    session.undoClear();
    expect(state()).toEqual(before);

    session.clear();
    session.add(receive({ b: submissionFile({ name: 'Ann' }) }));
    expect(state().cleared).toBeUndefined();
  });

  it('names a link after its student, and a damaged one after its end', async () => {
    const session = createGradingSession(() => Promise.reject());
    const link = bytesOf('submission-1.txt').trim();
    const cut = link.slice(0, -20);
    session.add(await readLinks(session, link, ENGLISH));
    expect((await readLinks(session, `${cut}\nRegards. ${link}`, ENGLISH)).map(({ source }) => source)).toEqual([
      `Link 2 (…${cut.slice(-10)})`,
      'Link 3 (张三)',
    ]);
  });
});
