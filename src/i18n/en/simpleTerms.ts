/** Simple says the same facts with only the terms of Raft that the introduction teaches. */

/** Chooses between a term and the plain words for it. */
export type ChooseWords = (term: string, plain: string) => string;

export function termsFor(isSimple: boolean): ChooseWords {
  return (term, plain) => (isSimple ? plain : term);
}
