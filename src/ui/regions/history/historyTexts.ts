/** The client history's texts: the labels of the bars, and sentences about an operation, the verdict or a violation. */
import { truncate } from '../../../base/index.ts';
import { formatResult, type Messages } from '../../../i18n/index.ts';
import {
  asSeenByClient,
  type CommandResult,
  conflictReason,
  type Frame,
  type HistoryConflict,
  type HistoryOperation,
  isStale,
  type OperationState,
  type OrderVerdict,
  operationCommand,
  operationResult,
  operationState,
} from '../../../view/index.ts';
import { formatClock } from '../../core/format/formatTime.ts';
import { diagramLabels } from '../sequence/labels.ts';

/** Each list goes from the longest text to the shortest. */
export interface BarTexts {
  readonly state: OperationState;
  readonly commands: readonly string[];
  readonly outcomes: readonly string[];
}

export interface HistoryTexts {
  /** From longest to shortest. */
  client(client: number): readonly string[];
  bar(operation: HistoryOperation): BarTexts;
  describe(operation: HistoryOperation): string;
  isStale(operation: HistoryOperation): boolean;
  conflict(conflict: Pick<HistoryConflict, 'rule' | 'operations'>): string;
  verdict(verdict: OrderVerdict): { readonly title: string; readonly sentence: string };
  readonly playhead: string;
  readonly earlier: string;
  readonly later: string;
}

/** Characters. */
const MAX_COMMAND_LENGTH = 28;

/** @param hidesOutcomes leaves out what the clients cannot know */
export function historyTexts(messages: Messages, frame: Frame, hidesOutcomes = false): HistoryTexts {
  const texts = messages.clientHistory;
  const { lane } = diagramLabels(messages);
  const nameOf = (clientId: number) => lane(clientId)[0] ?? '';
  // Every paint asks for the texts of every bar.
  const bars = new WeakMap<HistoryOperation, BarTexts>();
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
    return `${commandOf(operation)} → ${result ? formatResult(messages, result).short : messages.stage.callState.open}`;
  }
  const quoted = (operation: HistoryOperation) => texts.quote(labelOf(operation));

  /** The result, in words that do not read as a second success or failure beside the outcome's own word. */
  function shortResult(result: CommandResult | undefined): string {
    if (result === undefined) return '';
    if (result.type === 'failed' && result.cause === 'error' && result.effect !== 'diverged') return texts.error;
    if (result.type === 'txn' && !result.isEnqueue && !isStale(result)) return texts.branch(result.succeeded);
    return formatResult(messages, result).short;
  }

  function barTextsOf(operation: HistoryOperation): BarTexts {
    const state = operationState(frame, operation, hidesOutcomes);
    const result = resultOf(operation);
    const command = commandOf(operation);
    const { request, staleness } = operation;
    const isSerializable = staleness !== undefined || (request.type === 'range' && request.serializable);
    const marked = isSerializable ? [`${command} (${texts.serializable})`] : [];
    const commands = [...marked, command, command.split(' ')[0] ?? ''];
    const outcomes = texts.outcomes[state](shortResult(result));
    return { state, commands, outcomes: isStale(result) ? [...outcomes.slice(0, 1), texts.stale] : outcomes };
  }

  function outcomeSentences(operation: HistoryOperation): readonly string[] {
    const { status, returned, staleness, member } = operation;
    const result = resultOf(operation);
    if (result === undefined || returned === undefined) return [];
    return [
      status === 'ok' ? texts.returned(nameOf(member), formatClock(returned)) : texts.ended(formatClock(returned)),
      formatResult(messages, result).full,
      ...(staleness !== undefined && isStale(result) ? [texts.allowed] : []),
    ];
  }

  return {
    isStale: (operation) => isStale(resultOf(operation)),
    client: (client) => lane(-client),
    bar(operation) {
      const bar = bars.get(operation) ?? barTextsOf(operation);
      bars.set(operation, bar);
      return bar;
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
    verdict(verdict) {
      const [title = '', sentence = ''] =
        verdict.type === 'unchecked'
          ? texts.verdicts.unchecked()
          : texts.verdicts[verdict.type](quoted(verdict.operation), nameOf(-verdict.operation.client));
      return { title, sentence };
    },
    playhead: messages.sequence.playhead,
    earlier: texts.earlier,
    later: texts.later,
  };
}
