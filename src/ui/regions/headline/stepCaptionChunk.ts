/** The entry of the step captions' lazy chunk. */
export { formatStep } from '../../../i18n/index.ts';
