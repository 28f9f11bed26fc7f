/** The client history's texts: the labels of the bars, and sentences about an operation or a violation. */
import { truncate } from '../../../base/index.ts';
import type { Messages } from '../../../i18n/index.ts';
import {
  conflictReason,
  type HistoryConflict,
  type HistoryOperation,
  isStale,
  operationCommand,
  operationResult,
} from '../../../view/index.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { diagramLabels } from '../sequence/labels.ts';

export interface HistoryTexts {
  /** From longest to shortest, like the labels of a bar. */
  client(client: number): readonly string[];
  bar(operation: HistoryOperation): readonly string[];
  /** @param others the loaded operations, which may include a write that it missed */
  describe(operation: HistoryOperation, others: readonly HistoryOperation[]): string;
  conflict(conflict: Pick<HistoryConflict, 'rule' | 'operations'>): string;
  readonly playhead: string;
  readonly earlier: string;
  readonly later: string;
}

/** Characters. */
const MAX_COMMAND_LENGTH = 28;
const MAX_RESULT_LENGTH = 16;

/** @param names of the members, by ordinal - 1 */
export function historyTexts(messages: Messages, names: readonly string[]): HistoryTexts {
  const texts = messages.clientHistory;
  const { lane } = diagramLabels(messages, names);
  const nameOf = (clientId: number) => lane(clientId)[0] ?? '';
  const commandOf = (operation: HistoryOperation) => truncate(operationCommand(operation), MAX_COMMAND_LENGTH);
  const labelOf = (operation: HistoryOperation) => `${commandOf(operation)} → ${resultText(messages, operation)}`;
  const quoted = (operation: HistoryOperation) => texts.quote(labelOf(operation));

  function outcomeSentences({ status, returned, staleness, member }: HistoryOperation): readonly string[] {
    if (status === 'open' || returned === undefined) return [];
    if (status !== 'ok') return [texts[status](formatClock(returned))];
    return [texts.returned(nameOf(member), formatClock(returned)), ...(staleness === undefined ? [] : [texts.current])];
  }

  function missedSentence({ staleness, called }: HistoryOperation, others: readonly HistoryOperation[]): string {
    if (staleness?.missed === 0) return texts.missedNothing;
    const write = others.find(({ call }) => call === staleness?.missed);
    if (write?.returned === undefined) return texts.missedUnnamed;
    return texts.missed(texts.quote(commandOf(write)), formatInterval(called - write.returned));
  }

  return {
    client: (client) => lane(-client),
    bar(operation) {
      const [label, command] = [labelOf(operation), commandOf(operation)];
      const shorter = [label, command, command.split(' ')[0] ?? ''];
      if (isStale(operation)) return [`${label} (${texts.staleAllowed})`, `${command} (${texts.stale})`, texts.stale];
      return operation.staleness === undefined ? shorter : [`${label} (${texts.serializable})`, ...shorter];
    },
    describe(operation, others) {
      const { client, called, point, staleness, member } = operation;
      if (staleness !== undefined && isStale(operation))
        return texts.sentences([
          texts.allowed(nameOf(-client), quoted(operation)),
          texts.behind(nameOf(member), staleness.revision, staleness.newest - staleness.revision),
          missedSentence(operation, others),
        ]);
      return texts.sentences([
        texts.called(nameOf(-client), quoted(operation), formatClock(called)),
        ...outcomeSentences(operation),
        ...(point === undefined ? [] : [texts.linearized(formatClock(point.at), point.revision)]),
      ]);
    },
    conflict(conflict) {
      const reason = conflictReason(conflict);
      if (reason.type === 'responses') return texts.conflict.responses(reason.operations.map(quoted));
      const { first, second } = reason;
      return texts.conflict[reason.type](quoted(first.operation), quoted(second.operation), first.revision, second.revision);
    },
    playhead: messages.sequence.playhead,
    earlier: texts.earlier,
    later: texts.later,
  };
}

function resultText(messages: Messages, operation: HistoryOperation): string {
  const { results } = messages.clientHistory;
  const result = operationResult(operation);
  if (result === undefined) return results[operation.status];
  switch (result.type) {
    case 'value':
      return truncate(result.value, MAX_RESULT_LENGTH);
    case 'keys':
    case 'deleted':
      return results[result.type](result.count);
    case 'written':
      return results.written(result.revision);
    case 'txn':
      return results.txn(result.succeeded);
    case 'notFound':
    case 'ok':
      return results[result.type];
  }
}

function formatInterval(duration: number): string {
  return duration < 1_000_000 ? `${Math.ceil(duration / 1_000)} ms` : `${(duration / 1_000_000).toFixed(1)} s`;
}
