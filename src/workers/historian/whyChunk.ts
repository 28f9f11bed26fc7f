/** The entry of the explanations' lazy chunk. */
export { answerWhy } from '../../view/index.ts';
