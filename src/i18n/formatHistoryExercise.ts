/** Words the operations of an exercise's client history, and why a value is possible or not. */
import { unreachable } from '../base/index.ts';
import type { KeyOperation, ValueVerdict } from '../practice/index.ts';
import type { Messages } from './en/messages.ts';

/** @param answer of the get that is asked about */
export function labelKeyOperation({ type, value }: KeyOperation, answer?: number): string {
  return type === 'put' ? `put\u00a0${value}` : `get\u00a0→\u00a0${value ?? answer ?? '?'}`;
}

/** The text alternative of an operation's bar. */
export function describeKeyOperation(messages: Messages, history: readonly KeyOperation[], operation: KeyOperation): string {
  const texts = messages.historyExercise;
  const { client, call, end, isTimedOut = false } = operation;
  const overlapping = history.filter((other) => other !== operation && other.call < end && call < other.end);
  return messages.practice.sentences([
    texts.operation(`c${client}`, nameOf(messages, operation), call, end, isTimedOut),
    ...(overlapping.length > 0 ? [texts.overlaps(overlapping.map((other) => nameOf(messages, other)))] : []),
  ]);
}

export function explainValue(messages: Messages, history: readonly KeyOperation[], verdict: ValueVerdict): string {
  const texts = messages.historyExercise;
  const { sentences } = messages.practice;
  const name = (operation: KeyOperation) => nameOf(messages, operation);
  switch (verdict.type) {
    case 'possible': {
      const omitted = history.filter((each) => !verdict.order.includes(each));
      return sentences([texts.order(verdict.order.map(name)), ...omitted.map((put) => texts.noEffect(name(put)))]);
    }
    case 'notYetWritten':
      return texts.notYetWritten(name(verdict.put));
    case 'overwritten': {
      const { value, newer, proof } = verdict;
      const why = proof.length === 0 ? [] : [texts.newer(name(proof[0]), name(proof[1]), value, Number(newer.value))];
      return sentences([...why, texts.overwritten(name(newer), value)]);
    }
    default:
      return unreachable(verdict);
  }
}

function nameOf(messages: Messages, operation: KeyOperation): string {
  return operation.value === undefined
    ? messages.historyExercise.lastGet
    : messages.clientHistory.quote(labelKeyOperation(operation));
}
