/** The note of the past has room on every usual stage, and covers no member. */
import { expect, test } from 'vitest';
import { ENGLISH, loadMessages } from '../../../../src/i18n/index.ts';
import { layoutStage } from '../../../../src/ui/regions/stage/geometry/layout.ts';
import { coversMember } from '../../../../src/ui/regions/stage/geometry/memberBounds.ts';
import { placePastNote } from '../../../../src/ui/regions/stage/plan/placePastNote.ts';

test.each([
  [960, 690, 56, 'full'],
  [683, 460, 56, 'full'],
  [678, 500, 70, 'full'],
  [390, 330, 42, 'plain'],
])('a stage of %i×%i', async (width, height, base, form) => {
  for (const messages of [ENGLISH, await loadMessages('zh')]) {
    for (const count of [1, 3, 5, 9]) {
      const layout = layoutStage(count, { width, height }, base);
      const note = placePastNote(layout, messages, 1, width < 400);
      expect(note && layout.members.filter((member) => coversMember(layout, member, note)), `${count} members`).toEqual([]);
      if (count === 3 || count === 5) expect(note).toMatchObject({ form, x: 0, y: 0 });
    }
  }
});

test('the time is in whole seconds or minutes', () => {
  const durations = [20_000, 12_900_000, 659_000_000];
  expect(durations.map(ENGLISH.chrome.ago)).toEqual(['< 1 s ago', '12 s ago', '10 min ago']);
});
