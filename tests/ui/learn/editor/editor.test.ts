// @vitest-environment happy-dom
/** The lesson editor without its components: the stop under the cursor, insertions, the preview and the drafts. */
import { expect, test, vi } from 'vitest';
import { type CompileResult, compileOwnLesson } from '../../../../src/compiler/index.ts';
import { lessonEditor as english } from '../../../../src/i18n/en/lessonEditor.ts';
import { lessonEditor as chinese } from '../../../../src/i18n/zh/lessonEditor.ts';
import { addDraft, changeDraft, deleteDraft, isStored, listDrafts } from '../../../../src/ui/learn/editor/lessonDrafts.ts';
import { createPreview } from '../../../../src/ui/learn/editor/preview.ts';
import { insertionAt, stepAtLine } from '../../../../src/ui/learn/editor/stepLines.ts';
import { fillWebStorage, stubWebStorage } from '../../persistence/stubWebStorage.ts';

const TEXT = `title: T
steps:
  - until: leader()
  - say: One
    of: log
  # A comment
  - do:
      - wait 10ms
  - of: log
    say: Two
  - do: wait 1ms
summary: S`;

test('a line shows its own stop, the stop after its action, or the ending', async () => {
  const { stepLines } = await compileOwnLesson(TEXT);
  expect(
    TEXT.split('\n')
      .map((_, at) => stepAtLine(TEXT, at + 1, stepLines))
      .join(''),
  ).toBe('000001111112');
});

test.each([TEXT, TEXT.replace(/^ {2}/gm, '')])(
  'each snippet compiles after the step under the cursor, or after the last (%#)',
  async (text) => {
    expect([1, 2, 4, 6, 7, 12].map((line) => insertionAt(text, line, '').afterLine)).toEqual([11, 2, 5, 5, 8, 11]);
    const lines = text.split('\n');
    for (const { yaml } of Object.values((text === TEXT ? english : chinese).snippets)) {
      const { afterLine, parts } = insertionAt(text, 4, yaml);
      expect(parts).toHaveLength(3);
      lines[afterLine - 1] += parts.join('');
    }
    const { problems, stepLines, lesson } = await compileOwnLesson(lines.join('\n'));
    expect([problems, stepLines.length, lesson?.challenge?.hints.length]).toEqual([[], 5, 1]);
    expect(insertionAt(lines.join('\n'), 4, english.snippets.challenge.yaml).parts).toEqual([]);
  },
);

test('the preview shows only the latest text, and none that cannot be played', async () => {
  const good = await compileOwnLesson(TEXT);
  const bad = await compileOwnLesson('title: T');
  const failing = await compileOwnLesson(TEXT.replace('do: wait 1ms', 'expect: leader() == 0'));
  expect([failing.lesson, failing.problems.map(({ line }) => line)]).toEqual([undefined, [11]]);
  vi.useFakeTimers();
  const pending: ((result: CompileResult) => void)[] = [];
  const show = vi.fn();
  const onStatus = vi.fn();
  let line = 10;
  const preview = createPreview(
    { text: () => TEXT, cursorLine: () => line },
    { compile: () => new Promise((resolve) => pending.push(resolve)), show, onStatus },
  );
  async function after(action: () => void) {
    action();
    await vi.runAllTimersAsync();
    return show.mock.calls.map(([, step]) => step);
  }
  preview.textChanged();
  await after(preview.textChanged);
  await after(preview.textChanged);
  expect(pending).toHaveLength(2);
  expect(await after(() => pending[0]?.(good))).toEqual([]);
  expect(await after(() => pending[1]?.(good))).toEqual([1]);
  line = 4;
  expect(await after(preview.cursorMoved)).toEqual([1, 0]);
  await after(preview.textChanged);
  await after(() => pending[2]?.(bad));
  expect(await after(preview.cursorMoved)).toEqual([1, 0]);
  expect(onStatus).toHaveBeenLastCalledWith(bad);
  await after(preview.textChanged);
  await after(() => pending[3]?.(failing));
  expect(show.mock.calls.map(([, , hasErrors]) => hasErrors)).toEqual([false, false, true]);
});

test('no draft is lost to another start, another tab or full storage', () => {
  stubWebStorage('localStorage');
  const first = addDraft('a');
  addDraft('b');
  addDraft('b');
  changeDraft(first, { text: 'in another tab' });
  const own = changeDraft(first, { text: 'in this tab' });
  const write = fillWebStorage('localStorage');
  expect(isStored(changeDraft(own, { text: 'too large' }))).toBe(false);
  expect(
    listDrafts()
      .map(({ text }) => text)
      .sort(),
  ).toEqual(['b', 'in another tab', 'too large']);
  write.mockRestore();
  listDrafts().forEach(deleteDraft);
  expect(listDrafts()).toEqual([]);
});
