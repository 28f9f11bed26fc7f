/** The log editor's draft, its edits, and the runs that start from a figure. */
import { describe, expect, it } from 'vitest';
import { analyzeFigure, type Figure, formatFigure, parseFigure } from '../../../src/figures/index.ts';
import { createDraft } from '../../../src/ui/features/logEditor/draft.ts';
import { withCommand, withMemberAdded, withoutMember, withTerm } from '../../../src/ui/features/logEditor/edits.ts';
import { scenarioOfFigure } from '../../../src/ui/features/logEditor/runs.ts';

describe('the draft', () => {
  it('keeps invalid text and the replaced texts across a reload', () => {
    let stored: unknown;
    const write = (value: unknown) => {
      stored = value;
      return true;
    };
    const first = createDraft({ read: () => stored, write });
    first.getState().edit('1 2 oops');
    first.getState().replace('1 / 1');
    const reloaded = createDraft({ read: () => stored, write });
    expect(reloaded.getState().text).toBe('1 / 1');
    reloaded.getState().undo();
    expect(reloaded.getState()).toMatchObject({ text: '1 2 oops', earlier: [] });
  });

  it('works with a damaged record and without storage, and says so', () => {
    const draft = createDraft({ read: () => ({ text: 7, earlier: 'x' }), write: () => false });
    expect(parseFigure(draft.getState().text).ok).toBe(true);
    draft.getState().edit('1');
    expect(draft.getState()).toMatchObject({ text: '1', earlier: [], isStored: false });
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
