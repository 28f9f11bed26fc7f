/** Public API of the analysis of log figures. */
export { analyzeFigure } from './analyzeFigure.ts';
export { findBrokenRule } from './brokenRules.ts';
export { cellVerdictOf } from './cellVerdict.ts';
export { candidaciesOf, commonLength, compareLogs, lastTerm, longestPrefixOn, majorityOf, startsWith } from './elections.ts';
export { formatFigure, parseFigure } from './figureText.ts';
export { FIGURE_7, FIGURE_8 } from './paperFigures.ts';
export { safetyOf } from './safety.ts';
export * from './types.ts';
