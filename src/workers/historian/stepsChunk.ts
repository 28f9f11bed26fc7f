/** The entry of the steps' lazy chunk. */
export { nextStep, previousStep } from '../../view/index.ts';
