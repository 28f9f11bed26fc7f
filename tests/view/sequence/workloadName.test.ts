/** The background workload is named as such, not by its client ordinal. */
import { expect, test } from 'vitest';
import { formatEvent, mermaidLabels } from '../../../src/i18n/formatEvent.ts';
import { ENGLISH, loadMessages } from '../../../src/i18n/index.ts';
import { diagramLabels } from '../../../src/ui/regions/sequence/labels.ts';
import { type SequenceEvent, WORKLOAD_CLIENT } from '../../../src/view/index.ts';

const EVENTS = [{ type: 'request' }, { type: 'response', outcome: 'ok' }, { type: 'abort', outcome: 'timeout' }].map(
  (event) => ({ ...event, client: WORKLOAD_CLIENT, member: 1, text: 'get k' }) as SequenceEvent, // only the fields that are read
);

test.each([
  ['en', /workload|^load$/i],
  ['zh', /负载/],
] as const)('in %s', async (language, name) => {
  const messages = language === 'en' ? ENGLISH : await loadMessages(language);
  for (const text of [
    ...EVENTS.map((event) => formatEvent(messages, event)),
    mermaidLabels(messages).client(WORKLOAD_CLIENT),
    ...diagramLabels(messages).lane(-WORKLOAD_CLIENT),
  ])
    expect(text).toMatch(name);
});
