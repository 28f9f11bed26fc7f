/** Public API of the analysis of log figures. */
export { analyzeFigure } from './analyzeFigure.ts';
export { cellVerdictOf } from './cellVerdict.ts';
export { formatFigure, parseFigure } from './figureText.ts';
export { FIGURE_7, FIGURE_8 } from './paperFigures.ts';
export * from './types.ts';
