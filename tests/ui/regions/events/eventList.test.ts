import { describe, expect, it } from 'vitest';
import { ENGLISH, formatEvent, loadMessages, type Messages, mermaidLabels } from '../../../../src/i18n/index.ts';
import { SECOND } from '../../../../src/sim/index.ts';
import {
  continueSearch,
  countUpTo,
  createSearch,
  type EventQuery,
  isComplete,
  matchesAsText,
} from '../../../../src/ui/regions/events/eventSearch.ts';
import { mermaidText, sequenceEventAt, sequenceIds, sequenceOf } from '../../../../src/view/index.ts';
import type { Run } from '../../../../src/workers/index.ts';
import { createSceneRun } from '../../inlineRun.ts';

function searchOf(run: Run, query: Partial<EventQuery> = {}, messages: Messages = ENGLISH) {
  const search = createSearch(sequenceOf(run.recording()), { filter: { hidden: [] }, member: 0, text: '', ...query }, messages);
  while (!isComplete(search)) continueSearch(search);
  return search;
}

function sentencesOf(run: Run, query: Partial<EventQuery> = {}, messages: Messages = ENGLISH): string[] {
  const { ids, index } = searchOf(run, query, messages);
  return ids.map((id) => formatEvent(messages, sequenceEventAt(index, id)));
}

let healed: Run | undefined;
/** n1 and n2 were cut off with a put, n4 was elected, and the partition has healed. */
const healedRun = () => (healed ??= createSceneRun('healed'));

describe('the event list', { tags: 'long' }, () => {
  it('does not call a message lost before it is, while the future is withheld', () => {
    const { index, ids } = searchOf(healedRun(), { text: 'is lost' });
    const event = ids.map((id) => sequenceEventAt(index, id)).find((each) => 'loss' in each && (each.loss?.at ?? 0) > each.at);
    const idsAtSending = (text: string) => searchOf(healedRun(), { text, until: event?.at ?? 0 }).ids;
    expect(idsAtSending('')).toContain(event?.id);
    expect(idsAtSending('is lost')).not.toContain(event?.id);
  });

  it.each(['text', 'Mermaid'])('exports no later event or loss as %s, while the future is withheld', (format) => {
    const { index, ids } = searchOf(healedRun(), { text: 'is lost' });
    const events = ids.map((id) => sequenceEventAt(index, id));
    const until = Math.min(...events.flatMap((each) => ('loss' in each && each.loss ? each.loss.at : []))) - 1;
    expect(events[0]?.at).toBeLessThan(until);
    const text =
      format === 'text'
        ? matchesAsText(searchOf(healedRun(), { until }))
        : mermaidText(index, sequenceIds(index, { from: 0, to: until }, { hidden: [] }), mermaidLabels(ENGLISH), until);
    expect(text).toContain('n1 becomes the leader');
    expect(text).not.toMatch(/lost|n4 becomes the leader/);
  });

  it('lists an election, a write, a partition and a log repair in order', () => {
    const expectedSentences = [
      'n1 becomes a pre-candidate in term 1.',
      'n1 becomes a candidate in term 2 and votes for itself.',
      'n2 moves to term 2 and votes for n1.',
      'n2 grants n1 its vote (MsgVoteResp, term 2).',
      'n1 becomes the leader in term 2.',
      'n2 follows n1.',
      'Client 1 sends “put name etcd” to n1.',
      'n1 returns OK to client 1 for “put name etcd”.',
      'User action: Network partitioned (n1, n2 | n3, n4, n5).',
      'n1 sends a heartbeat to n3 (MsgHeartbeat, term 2). It is lost, because the link is cut.',
      'n4 becomes the leader in term 3.',
      'User action: Partition healed.',
      'n1 steps down to follower in term 3',
      'n1 deletes its conflicting entries from index',
    ];
    const sentences = sentencesOf(healedRun());
    let position = 0;
    for (const expected of expectedSentences) {
      position = sentences.findIndex((sentence, i) => i >= position && sentence.startsWith(expected));
      expect(position, expected).toBeGreaterThan(-1);
    }
  });

  it('names the same members and numbers in both languages', async () => {
    const numbersOf = (sentence: string) => (sentence.match(/n?\d+/g) ?? []).sort().join();
    const chinese = sentencesOf(healedRun(), {}, await loadMessages('zh'));
    expect(chinese.map(numbersOf)).toEqual(sentencesOf(healedRun()).map(numbersOf));
    expect(chinese.filter((sentence) => !/\p{Script=Han}.*。$/u.test(sentence))).toEqual([]);
  });

  it('filters by kind, member and text', () => {
    const all = sentencesOf(healedRun());
    expect(sentencesOf(healedRun(), { filter: { hidden: ['heartbeat'] } })).toEqual(
      all.filter((text) => !text.includes('MsgHeartbeat')),
    );
    expect(sentencesOf(healedRun(), { member: 5 })).toEqual(all.filter((text) => /n5|healed/.test(text)));
    expect(sentencesOf(healedRun(), { text: ' "ＰＵＴ name etcd" ' })).toHaveLength(2);
  });

  it('copies a line for each match, and counts the matches up to a time', () => {
    const search = searchOf(healedRun(), { text: 'user action' });
    expect(matchesAsText(search)).toBe(
      '00:02.150\tUser action: Network partitioned (n1, n2 | n3, n4, n5).\n00:03.550\tUser action: Partition healed.\n',
    );
    expect([2.149, 2.15, 3.6].map((seconds) => countUpTo(search, seconds * SECOND))).toEqual([0, 1, 2]);
  });

  it('finds a message that is lost after it was first searched', () => {
    const run = createSceneRun('open');
    const search = searchOf(run, { text: 'is lost' });
    expect(search.ids).toEqual([]);
    run.act({ type: 'cut', cause: 'hand', links: [[1, 2]] });
    run.step('row');
    sequenceOf(run.recording());
    continueSearch(search);
    expect(matchesAsText(search)).toMatch(/n1 sends AppendEntries with entry \d+ to n2 .* It is lost/);
  });
});
