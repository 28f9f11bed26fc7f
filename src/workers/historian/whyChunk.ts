/** The entry of the explanations' lazy chunk. */
export { answerWhy, whySourceOf } from '../../view/index.ts';
