/** The client history's texts: the labels of the bars, and sentences about an operation or a violation. */
import { truncate } from '../../../base/index.ts';
import { formatResult, type Messages, resultNames } from '../../../i18n/index.ts';
import {
  asSeenByClient,
  type CommandResult,
  conflictReason,
  type Frame,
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
  describe(operation: HistoryOperation): string;
  isStale(operation: HistoryOperation): boolean;
  conflict(conflict: Pick<HistoryConflict, 'rule' | 'operations'>): string;
  readonly playhead: string;
  readonly earlier: string;
  readonly later: string;
}

/** Characters. */
const MAX_COMMAND_LENGTH = 28;

/** @param hidesOutcomes leaves out what the clients cannot know */
export function historyTexts(messages: Messages, frame: Frame, hidesOutcomes = false): HistoryTexts {
  const texts = messages.clientHistory;
  const { lane } = diagramLabels(
    messages,
    frame.members.map(({ name }) => name),
  );
  const nameOf = (clientId: number) => lane(clientId)[0] ?? '';
  // Every paint asks for the label of every bar.
  const results = new WeakMap<HistoryOperation, CommandResult | undefined>();

  function resultOf(operation: HistoryOperation): CommandResult | undefined {
    if (!results.has(operation)) {
      const result = operationResult(frame, operation);
      results.set(operation, hidesOutcomes ? asSeenByClient(frame, result) : result);
    }
    return results.get(operation);
  }

  /** A request of a `lock` or `elect` is named after that command: `lock job: txn`. */
  function commandOf(operation: HistoryOperation): string {
    const own = operationCommand(operation);
    const { command } = resultOf(operation) ?? frame.callIndex.log.open.get(operation.call) ?? {};
    return command === undefined
      ? truncate(own, MAX_COMMAND_LENGTH)
      : `${truncate(command, MAX_COMMAND_LENGTH)}: ${own.split(' ')[0]}`;
  }

  function labelOf(operation: HistoryOperation): string {
    const result = resultOf(operation);
    return `${commandOf(operation)} → ${result ? formatResult(messages, result, resultNames(messages, frame)).short : messages.stage.callState.open}`;
  }
  const quoted = (operation: HistoryOperation) => texts.quote(labelOf(operation));

  function outcomeSentences(operation: HistoryOperation): readonly string[] {
    const { status, returned, staleness, member } = operation;
    const result = resultOf(operation);
    if (result === undefined || returned === undefined) return [];
    return [
      status === 'ok' ? texts.returned(nameOf(member), formatClock(returned)) : texts.ended(formatClock(returned)),
      formatResult(messages, result, resultNames(messages, frame)).full,
      ...(staleness !== undefined && isStale(result) ? [texts.allowed] : []),
    ];
  }

  return {
    isStale: (operation) => isStale(resultOf(operation)),
    client: (client) => lane(-client),
    bar(operation) {
      const label = labelOf(operation);
      const command = commandOf(operation);
      const shorter = [label, command, command.split(' ')[0] ?? ''];
      if (isStale(resultOf(operation))) return [label, `${command} (${texts.stale})`, texts.stale];
      return operation.staleness === undefined ? shorter : [`${label} (${texts.serializable})`, ...shorter];
    },
    describe(operation) {
      const { client, called, point } = operation;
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
