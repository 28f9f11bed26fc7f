/** The entry of the explanations' lazy chunk. */
export { answerWhy, clusterOptionEffects, whySourceOf } from '../../view/index.ts';
