/** Clients' names in events and actions. */
import { expect, test } from 'vitest';
import { ENGLISH, formatAction, formatEvent, type Messages, mermaidLabels, nameClients } from '../../src/i18n/index.ts';
import * as CHINESE from '../../src/i18n/zh/groups.ts';
import type { SequenceEvent } from '../../src/view/index.ts';

const named = (messages: Messages, name: string) => ({ ...messages, clientName: nameClients(messages, new Map([[1, name]])) });

test.each([
  [ENGLISH, 'web1', 'web1 sends “put client 1” to n1.', 'n1 returns OK to web1 for “put client 1”.', 'web1 paused'],
  [
    ENGLISH,
    'You',
    'Your client sends “put client 1” to n1.',
    'n1 returns OK to your client for “put client 1”.',
    'Your client paused',
  ],
  [CHINESE, 'Bob', 'Bob 向 n1 发送“put client 1”。', 'n1 对 Bob 的“put client 1”返回 OK。', '已挂起 Bob'],
  [CHINESE, '应用', '应用向 n1 发送“put client 1”。', 'n1 对应用的“put client 1”返回 OK。', '已挂起应用'],
])('case %#: a name fits its place in a sentence', (loaded, name, ...sentences) => {
  const messages = named(loaded, name);
  const call = { client: 1, member: 1, text: 'put client 1', outcome: 'ok' };
  // The sentences read no other fields.
  const events = ['request', 'response'].map((type) => formatEvent(messages, { ...call, type } as SequenceEvent));
  expect([...events, formatAction(messages, { is: 'pauseClient', members: [], text: '1' }, String).done]).toEqual(sentences);
  expect([messages.clientName(1), mermaidLabels(messages).client(1)]).toEqual([name, name]);
});

test('other clients keep their numbers', () => {
  const messages = named(ENGLISH, 'Alice');
  expect([messages.clientName(12), mermaidLabels(messages).client(12)]).toEqual(['client 12', 'Client 12']);
});
