/** The welcome strip describes the tutorial as the tutorial does itself. */
import { expect, test } from 'vitest';
import { loadMessages } from '../../src/i18n/index.ts';

test.each([
  ['en', /follows .*article/i],
  ['zh', /逐条对照/],
] as const)('the tutorial follows an article (%s)', async (language, article) => {
  const messages = await loadMessages(language);
  expect(messages.topbar.welcome.text).toMatch(article);
  expect(messages.tutorial.lead).toMatch(article);
});
