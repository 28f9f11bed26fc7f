/** The diagram's highlight against the causal event log, whose events the inspector's links select. */
import { expect, it } from 'vitest';
import { highlightOf, idOfSelectable } from '../../../../src/ui/regions/sequence/selection.ts';
import { eventRefOfRow, sequenceOf } from '../../../../src/view/index.ts';
import { sequenceEvents } from '../../../view/sequence/sequenceEvents.ts';
import { createSceneRun } from '../../inlineRun.ts';

it('highlights every event of the log, with its cause in its causal past', { tags: 'long' }, async () => {
  const run = createSceneRun('healed');
  const index = sequenceOf(run.recording());
  const range = { from: 1_400_000, to: run.live() - 1 };
  const events = await run.query('eventsSince', run.live(), range.from);
  const byId = new Map(events.map((event) => [event.id, event]));
  const failures = new Set<string>();
  for (const event of events) {
    const item = { type: 'event', ref: event } as const;
    const highlight = highlightOf(index, item, idOfSelectable(index, item));
    if (highlight === undefined) failures.add(`${event.kind} is not highlighted`);
    const cause = byId.get(event.cause?.id ?? '');
    if (cause?.kind !== 'receive' || highlight?.cone === undefined) continue;
    const message = idOfSelectable(index, { type: 'event', ref: cause });
    if (!highlight.cone.includes(message ?? -1)) failures.add(`the cause of ${event.kind} is faded`);
  }
  for (const { type, row } of sequenceEvents(index, range, { hidden: [] })) {
    const ref = eventRefOfRow(row);
    const isKnown = ref !== undefined && (byId.has(ref.id) || (await run.query('event', run.live(), ref)) !== undefined);
    if (!isKnown) failures.add(`${type} cannot be inspected`);
  }
  expect(events.length).toBeGreaterThan(500);
  expect([...failures]).toEqual([]);
});
