/** Reads the figure that the arguments of `logs` describe. */
import { type Figure, MAX_TERM, parseFigure } from '../../figures/index.ts';
import { describeFigureError, ENGLISH } from '../../i18n/index.ts';
import { integerOption, type ParsedArgs, UsageError } from '../shared/parseArguments.ts';

/** Throws {@link UsageError}, which names the row and the cause. */
export function readFigure(args: ParsedArgs): Figure {
  const parsed = parseFigure(
    args.operands.map((row) => (row.trim() === '' ? '-' : row.replace(/^[\r\n]+|[\r\n]+$/g, ''))).join('\n'),
  );
  if (!parsed.ok) throw new UsageError(describeFigureError(ENGLISH, parsed.error));
  if (!args.values.has('term')) return parsed.value;
  const term = integerOption(args, 'term', 0, 0, MAX_TERM);
  if ((parsed.value.term ?? term) !== term) throw new UsageError(`--term ${term} contradicts the row term=${parsed.value.term}`);
  return { ...parsed.value, term };
}
