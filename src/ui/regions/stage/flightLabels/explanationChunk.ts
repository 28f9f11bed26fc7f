/** The rules' explanations, in a module of their own so that they can be lazy-loaded. */
export { explainUse } from '../../../../i18n/index.ts';
