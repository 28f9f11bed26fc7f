/** The props of a quorum card: one variant of the fact that `view` computes, and the translated messages. */
import type { Messages } from '../../../i18n/index.ts';
import type { QuorumStatusData } from '../../../view/index.ts';

export type QuorumStatusOf<T extends QuorumStatusData['type']> = Extract<QuorumStatusData, { readonly type: T }>;
export type QuorumMessages = Messages['quorum'];

export interface FactProps<T extends QuorumStatusData['type']> {
  readonly fact: QuorumStatusOf<T>;
  readonly messages: QuorumMessages;
}
