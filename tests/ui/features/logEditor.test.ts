/** The log editor's draft, its edits, and the runs that start from a figure. */
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { analyzeFigure, type Figure, formatFigure, parseFigure } from '../../../src/figures/index.ts';
import { freshScenario, SECOND } from '../../../src/sim/index.ts';
import { createDraft, isAnswerShown } from '../../../src/ui/features/logEditor/draft.ts';
import {
  withCommand,
  withMemberAdded,
  withoutMember,
  withPasted,
  withTerm,
  withUnknownLog,
} from '../../../src/ui/features/logEditor/edits.ts';
import { figureOfFrame, scenarioOfFigure } from '../../../src/ui/features/logEditor/runs.ts';
import type { Run } from '../../../src/workers/index.ts';
import { createSceneRun, openInlineRun, put } from '../inlineRun.ts';
import { fillWebStorage, stubWebStorage } from '../persistence/stubWebStorage.ts';

describe('the draft', () => {
  const EXAMPLE = 'S1: 1 1 2\nS2: 1 1\nS3: 1 3';
  beforeEach(() => void stubWebStorage('localStorage'));

  it('keeps what another tab has stored as undo steps, once', () => {
    const first = createDraft();
    const second = createDraft();
    first.getState().edit('1 1');
    first.getState().replace('1 2');
    for (const text of ['3', '3 3']) second.getState().edit(text);
    expect(createDraft().getState()).toMatchObject({ text: '3 3', earlier: ['1 1', '1 2', EXAMPLE] });
    first.getState().replace('4');
    expect(createDraft().getState()).toMatchObject({ text: '4', earlier: [EXAMPLE, '1 1', '3 3', '1 2'] });
  });

  it('undoes the typing in one field as one step, apart from the changes around it', () => {
    const store = createDraft();
    const draft = store.getState();
    draft.replace('1');
    draft.edit('1 2');
    draft.edit('1 23');
    draft.endEdit();
    draft.edit('1 23 4');
    const texts = Array.from({ length: 3 }, () => {
      draft.undo();
      return store.getState().text;
    });
    expect(texts).toEqual(['1 23', '1', EXAMPLE]);
  });

  it('loses no text to Undo', () => {
    const draft = createDraft().getState();
    draft.replace('1');
    draft.edit('1 2');
    draft.undo();
    draft.redo();
    expect(createDraft().getState()).toMatchObject({ text: '1 2', later: [] });
    draft.undo();
    draft.replace('3');
    expect(createDraft().getState().earlier).toContain('1 2');
  });

  it('keeps invalid text and the replaced texts across a reload', () => {
    const first = createDraft();
    first.getState().edit('1 2 oops');
    first.getState().replace('1 / 1');
    const reloaded = createDraft();
    expect(reloaded.getState().text).toBe('1 / 1');
    reloaded.getState().undo();
    expect(reloaded.getState()).toMatchObject({ text: '1 2 oops', earlier: [EXAMPLE] });
  });

  it('keeps the revealed answers across a reload, and hides them again for another text', () => {
    const shown = () => (['occurs', 'safe', 'votes 2'] as const).filter((id) => isAnswerShown(createDraft().getState(), id));
    const draft = createDraft().getState();
    draft.edit('1');
    expect(shown()).toEqual(['occurs', 'safe', 'votes 2']);
    draft.setHidesAnswers(true);
    for (const change of [() => draft.edit('1 2'), () => draft.replace('3'), draft.undo, draft.redo]) {
      draft.reveal('safe');
      draft.reveal('votes 2');
      expect(shown()).toEqual(['safe', 'votes 2']);
      change();
      expect(shown()).toEqual([]);
    }
    draft.setHidesAnswers(false);
    expect(shown()).toEqual(['occurs', 'safe', 'votes 2']);
  });

  it('says when a change is not stored', () => {
    fillWebStorage('localStorage');
    const draft = createDraft();
    draft.getState().edit('1');
    expect(draft.getState()).toMatchObject({ text: '1', earlier: [EXAMPLE], isStored: false });
  });
});

it('keeps commands and names with their entries and members, through the text', () => {
  let figure: Figure = { logs: [[1, 2], [1], [1, 2]], names: ['S4', 'b', 'c'] };
  figure = withCommand(figure, { member: 1, index: 2 }, 'x=3');
  figure = withTerm(figure, { member: 3, index: 1 }, undefined);
  figure = withTerm(figure, { member: 3, index: 2 }, 4);
  figure = withoutMember(withMemberAdded(figure), 2);
  expect(parseFigure(formatFigure(figure))).toMatchObject({
    value: { logs: [[1, 2], [2, 4], []], names: ['S4', 'c', 'S5'], commands: [['', 'x=3'], ['x=3', ''], []] },
  });
});

it('keeps an unknown log with its member, until a term is typed or the cell is emptied', () => {
  const figure = withoutMember(withMemberAdded(withUnknownLog({ logs: [[1], [1, 2], [3]] }, 2)), 1);
  const cell = { member: 1, index: 1 };
  expect([figure, withTerm(figure, cell, 2), withTerm(figure, cell, undefined)].map(formatFigure)).toEqual([
    '?\n3\n-',
    '2\n3\n-',
    '-\n3\n-',
  ]);
});

it.each([
  ['5', '1(a) 5 3\n1'],
  ['5\t6（x）\t7\r\n', '1(a) 5 6(x) 7\n1'],
  ['?', '?\n1'],
  ['S1: 5', '5\n1'],
  ['a: 5\nb: 6\nc: -', 'a: 5\nb: 6\nc: -'],
])('pastes %j into a cell', (text, expected) => {
  const figure = parseFigure('1(a) 2(b) 3 / 1');
  const pasted = parseFigure(text);
  expect(figure.ok && pasted.ok && formatFigure(withPasted(figure.value, { member: 1, index: 2 }, pasted.value))).toBe(expected);
});

describe('a figure from a run', () => {
  function figureOf(run: Run) {
    onTestFinished(run.dispose);
    return figureOfFrame(run.frame());
  }

  it('has both sides of a partition, and only the majority can win', () => {
    const figure = figureOf(createSceneRun('partition'));
    if (!figure.ok) throw new Error(figure.error.cause);
    expect(figure.value).toMatchObject({ names: ['n1', 'n2', 'n3', 'n4', 'n5'], term: 3 });
    expect(figure.value.logs.map((log) => log.at(-1))).toEqual([2, 2, 3, 3, 3]);
    const verdict = analyzeFigure(figure.value);
    expect(verdict.safety && verdict.candidacies.map(({ canWin }) => canWin)).toEqual([false, false, true, true, true]);
  });

  it('has no current term before the first election', () => {
    expect(figureOf(createSceneRun('booting'))).toMatchObject({ value: { logs: [[], [], [], [], []], term: undefined } });
  });

  it('is refused if a log is too long', () => {
    const journal = Array.from({ length: 30 }, (_, i) => ({ at: 3 * SECOND, order: i, action: put(i + 1, 1, 'a', 'b') }));
    expect(figureOf(openInlineRun(freshScenario(1, 1), journal, 4 * SECOND))).toMatchObject({
      error: { cause: 'tooLong', name: 'n1' },
    });
  });
});

describe('a run from a figure', () => {
  const start = (figure: Figure) => scenarioOfFigure(figure, analyzeFigure(figure), 1);

  it('starts in the given term, or else in the last one that the history needs', () => {
    expect(start({ logs: [[1], []], term: 5 })).toMatchObject({ value: { members: 2, logs: { 2: { terms: [], term: 5 } } } });
    const later = start({ logs: [[1], [1], [3]] });
    expect(later.ok && later.value.logs?.[1]?.term).toBeGreaterThan(3);
  });

  it('has no preset logs before the first term, which a run file could not hold', () => {
    const empty = start({ logs: [[], []] });
    expect(empty.ok && empty.value.logs).toBeUndefined();
  });

  it('needs every log', () => {
    expect(start({ logs: [[1], []], unknown: [false, true] })).toEqual({ ok: false, error: 'unknownLog' });
  });

  it('is refused only if the engine cannot start it', () => {
    expect(start({ logs: [[1], [1], [3]], term: 3 }).ok).toBe(true);
    for (const figure of [
      { logs: [[2, 1]] },
      { logs: [[2]], term: 1 },
      {
        logs: [
          [1, 3],
          [2, 3],
        ],
      },
    ])
      expect(start(figure)).toEqual({ ok: false, error: 'brokenRule' });
    expect(scenarioOfFigure({ logs: [[1_000_001]] }, { possible: undefined }, 1)).toEqual({ ok: false, error: 'termTooHigh' });
  });
});
