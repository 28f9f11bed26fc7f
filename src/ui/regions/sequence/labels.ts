/** The translated labels of the diagram's lanes, arrows and marks. Each list goes from the longest text to the shortest. */
import { memberName, replaceControlChars, truncate } from '../../../base/index.ts';
import { formatAction, type Messages } from '../../../i18n/index.ts';
import { type FlightKind, type SequenceEvent, WORKLOAD_CLIENT } from '../../../view/index.ts';
import type { DiagramLabels } from './layout/primitives.ts';
import { plainLabels } from './plain/plainLabels.ts';

/** The paper's names, and etcd's where the paper has none. They are not translated. */
const MESSAGE_NAMES: Partial<Record<FlightKind, string>> = {
  preVote: 'PreVote',
  vote: 'RequestVote',
  timeoutNow: 'TimeoutNow',
  forward: 'MsgProp',
  readIndex: 'ReadIndex',
  readIndexAnswer: 'ReadIndexResp',
};

export function diagramLabels(messages: Messages): DiagramLabels {
  const texts = messages.sequence;
  return {
    lane: (lane) => (lane > 0 ? [memberName(lane)] : -lane === WORKLOAD_CLIENT ? texts.workload : [messages.clientName(-lane)]),
    moreClients: texts.clients,
    term: messages.events.term,
    role: ({ role, isNoCrash }) => (isNoCrash ? messages.timeline.notRunning : texts.roles[role]),
    action(description) {
      const { label, active } = formatAction(messages, description);
      // The short label of a slow link does not say which link it is.
      return description.is === 'slow' ? [active, ...label] : label;
    },
    event: (event) => eventLabels(messages, event),
    lost: texts.arrows.lost,
    playhead: texts.playhead,
    causalPast: texts.causalPast,
    causalFuture: texts.causalFuture,
    plain: plainLabels(messages, (event) => eventLabels(messages, event)),
  };
}

function eventLabels(messages: Messages, event: SequenceEvent): readonly string[] {
  const { marks } = messages.sequence;
  switch (event.type) {
    case 'message': {
      const names = messageLabels(messages, event);
      if (event.effect === undefined || event.loss !== undefined) return names;
      const { withDetails, label } = messages.events;
      const effect = label.effects[event.effect];
      return [...names.map((name) => withDetails(name, [effect])), effect];
    }
    case 'request':
      return commandLabels(event.text);
    case 'response':
      return [messages.events.label.response[event.outcome]];
    case 'abort':
      return [marks[event.outcome]];
    case 'refusal':
      return [(event.refusal.isAnswered ? marks.rejects : marks.ignores)(memberName(event.candidate))];
    case 'role':
      return event.vote !== 0 &&
        event.vote !== event.member &&
        (event.vote !== event.previous?.vote || event.term !== event.previous.term)
        ? [marks.votesFor(memberName(event.vote))]
        : [];
    case 'append':
      return [marks.append(indexRange(event.index, event.index + event.count - 1))];
    case 'truncate':
    case 'fsync':
    case 'commit':
    case 'apply':
    case 'snapshot':
    case 'compact':
      return [marks[event.type](event.index)];
    case 'boot':
    case 'stop':
    case 'fault':
      return [];
  }
}

function messageLabels(messages: Messages, event: Extract<SequenceEvent, { readonly type: 'message' }>): readonly string[] {
  const { arrows } = messages.sequence;
  const { label } = messages.events;
  const { message, index, count } = event;
  const entries = `[${indexRange(index - count + 1, index)}]`;
  switch (message) {
    case 'append':
      return [`AppendEntries ${entries}`, entries];
    case 'commit':
      return ['AppendEntries []'];
    case 'ack':
      return index === 0 ? [] : [arrows.accepted(index)];
    case 'reject':
      return [arrows.rejectedAt(index), label.rejected];
    case 'other':
      return [arrows.other];
    case 'heartbeat':
      return [arrows.heartbeat];
    case 'preVoteGranted':
    case 'voteGranted':
      return [label.granted];
    case 'preVoteRefused':
    case 'voteRefused':
      return [label.rejected];
    case 'snapshot':
      return [`InstallSnapshot [${index}]`, 'InstallSnapshot'];
    default: {
      const name = MESSAGE_NAMES[message];
      return name === undefined ? [] : [name];
    }
  }
}

function indexRange(first: number, last: number): string {
  return first === last ? String(last) : `${first}–${last}`;
}

function commandLabels(text: string): readonly string[] {
  const command = replaceControlChars(text.slice(0, 80));
  return [truncate(command, 32), truncate(command, 16), truncate(command, 16).split(' ')[0] ?? ''];
}
