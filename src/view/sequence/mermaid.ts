/** Writes sequence events as a Mermaid `sequenceDiagram`. Mermaid has no time axis, so a message is placed where it was sent. */

import { memberName, replaceControlChars } from '../../base/index.ts';
import { ordinalsUpTo } from '../../sim/index.ts';
import type { FlightKind } from '../frame/frame.ts';
import type { Lane, SequenceEvent } from './events.ts';
import { sequenceEventAt } from './readEvents.ts';
import type { SequenceIndex } from './sequenceIndex.ts';

/** Mermaid's default `maxTextSize`, in characters. It draws an error instead of a longer diagram. */
export const MERMAID_MAX_TEXT_SIZE = 50_000;

/** Plain text; the writer escapes it. */
export interface MermaidLabels {
  client(client: number): string;
  event(event: SequenceEvent): string;
}

const RESPONSES: readonly FlightKind[] = [
  'ack',
  'reject',
  'heartbeatAck',
  'preVoteGranted',
  'preVoteRefused',
  'voteGranted',
  'voteRefused',
  'readIndexAnswer',
];

/**
 * @param ids of the events to write
 * @param until later losses are left out
 */
export function mermaidText(index: SequenceIndex, ids: readonly number[], labels: MermaidLabels, until: number): string {
  return `${[...mermaidLines(index, ids, labels, until)].join('\n')}\n`;
}

/** Clients come first, then the members. */
export function* mermaidLines(
  index: SequenceIndex,
  ids: readonly number[],
  labels: MermaidLabels,
  until = Number.POSITIVE_INFINITY,
): Generator<string> {
  const { from: senders, to: receivers } = index.columns;
  const lanes = new Set<Lane>(ordinalsUpTo(index.recording.members));
  for (const id of ids) lanes.add(senders[id] ?? 0).add(receivers[id] ?? 0);
  const clients = [...lanes].filter((lane) => lane < 0).sort((a, b) => b - a);
  const members = [...lanes].filter((lane) => lane > 0).sort((a, b) => a - b);
  const allMembers = `${memberName(members[0])},${memberName(members.at(-1))}`;
  yield 'sequenceDiagram';
  for (const lane of clients) yield `  actor ${participantOf(lane)} as ${escapeText(labels.client(-lane))}`;
  for (const lane of members) yield `  participant ${participantOf(lane)}`;
  for (const id of ids) {
    const event = sequenceEventAt(index, id, until);
    const from = senders[id] ?? 0;
    const to = receivers[id] ?? 0;
    const statement =
      to === 0
        ? `Note over ${from === 0 ? allMembers : participantOf(from)}`
        : participantOf(from) + arrowOf(event) + participantOf(to);
    yield `  ${statement}: ${escapeText(labels.event(event))}`;
  }
}

function participantOf(lane: Lane): string {
  return lane < 0 ? `c${-lane}` : memberName(lane);
}

/** A response is dotted, and a lost message ends in a cross. */
function arrowOf(event: SequenceEvent): string {
  const isResponse = event.type === 'response' || (event.type === 'message' && RESPONSES.includes(event.message));
  return (isResponse ? '--' : '-') + ('loss' in event && event.loss !== undefined ? 'x' : '>>');
}

/**
 * Replaces with entity codes what Mermaid would interpret: `;` and `#` end a statement, `%%` starts a comment or directive, `:` a
 * `wrap:` option, `$$` a formula, and `<` a tag; ﬂ and ¶ are its internal escapes. Backticks could end a Markdown code block.
 */
function escapeText(text: string): string {
  return replaceControlChars(text).replace(/[;#%:$<>&"'`\ufb02\u00b6\u2028\u2029]/g, (character) => `#${character.charCodeAt(0)};`);
}
