/** The props of a quorum card: one variant of the fact that `view` computes, and the translated messages. */
import type { Words } from '../../../i18n/index.ts';
import type { Needed } from '../../../view/index.ts';

export type Fact<T extends Needed['type']> = Extract<Needed, { readonly type: T }>;
export type Said = Words['log']['needed'];

export interface FactProps<T extends Needed['type']> {
  readonly fact: Fact<T>;
  readonly words: Said;
}
