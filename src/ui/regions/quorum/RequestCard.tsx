/** The quorum card for a client's request that is lost, is stuck, or waits for ReadIndex. */
import { formatDiagnosis } from '../../../i18n/index.ts';
import type { RequestStatus } from '../../../view/index.ts';
import { useMessages } from '../../core/appContext.tsx';
import type { FactProps, QuorumMessages } from './cardProps.ts';
import { CardText, QuorumCard, useAdvice } from './QuorumCard.tsx';

export function RequestCard({ fact, messages }: FactProps<'request'>) {
  const all = useMessages();
  const { state, diagnosis } = fact;
  const call = describeCall(fact, messages);
  const advice = useAdvice(diagnosis?.advice ?? []);
  const [, sentence, detail] = all.diagnoses.wordRequest(state);
  if (fact.isLost || diagnosis === undefined) {
    const [bold, why] = describeRead(fact, messages) ?? [sentence, detail];
    return (
      <QuorumCard hasUserData title={fact.isLost ? messages.lost(call) : messages.read(call)}>
        <CardText bold={bold} sentences={[why]} />
      </QuorumCard>
    );
  }
  const isAbsent = state.type === 'notRunning' || state.type === 'readBlocked';
  // The state of a request at an absent member has named that obstacle already.
  const obstacle = isAbsent && diagnosis.obstacle?.type !== 'removed' ? undefined : diagnosis.obstacle;
  const { kind } = fact.call;
  const isWrite = kind === 'put' || kind === 'delete' || kind === 'txn';
  const outlook = isWrite ? all.diagnoses.pendingWrite[fact.outcome] : kind === 'get' && all.diagnoses.afterRead;
  const outcome = (!isAbsent && obstacle?.type !== 'fsync' && outlook) || '';
  const cause = formatDiagnosis(all, { ...diagnosis, obstacle, advice, request: undefined }, false, outcome);
  return (
    <QuorumCard hasUserData title={messages.stuck(call)} count={obstacle?.type === 'quorum' ? obstacle : undefined}>
      <CardText bold={sentence} sentences={[cause]} />
    </QuorumCard>
  );
}

/** Describes a step of a ReadIndex round that is certain to complete. Thesis §6.4. */
function describeRead({ state, wait, quorum }: RequestStatus, messages: QuorumMessages): readonly [string, string] | undefined {
  if (state.type !== 'readIndex') return undefined;
  if (wait?.type === 'readAsked') return [messages.readAsks(state.member, state.leader), messages.readAsksWhy];
  if (wait?.type === 'readConfirmed') return [messages.readAnswers(state.member, state.leader), messages.readAnswersWhy];
  return wait?.type === 'readChecks' ? [messages.readConfirms(state.leader), messages.readConfirmsWhy(quorum - 1)] : undefined;
}

/** Names a request as it would be typed, which is the same in every language. */
export function describeCall({ call: { kind, key, value } }: RequestStatus, messages: QuorumMessages): string {
  const typed: Partial<Record<typeof kind, string>> = {
    put: `put ${key} ${value}`,
    get: `get ${key}`,
    delete: `del ${key}`,
    txn: 'txn',
  };
  return typed[kind] ?? messages.otherRequest;
}
