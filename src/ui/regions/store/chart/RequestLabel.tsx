/** The label at the foot of the request's line: the command, what came back, and a txn's compares. */
import { truncate } from '../../../../base/index.ts';
import type { DrawnRequest } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { keyEnds } from '../../log/cellText.ts';
import styles from './ChartFooter.module.css';
import { describeFound, describeOutcome, joinParts } from './chartTexts.ts';

const MAX_CHARS = 64;
const MAX_COMPARES = 2;
const COMMANDS = { get: 'get', put: 'put', delete: 'del' };

interface RequestLabelProps {
  readonly request: DrawnRequest;
  /** The line's position, as a share of the chart's width. Dividing the free space in that ratio puts a label of any width under it. */
  readonly share: number;
  readonly nameOf: (member: number) => string;
}

export function RequestLabel({ request, share, nameOf }: RequestLabelProps) {
  const messages = useMessages();
  const { text, state, succeeded, compares, operations, compaction } = request;
  const branch = operations.map(({ type, range }) => `${COMMANDS[type]} ${range.key}${range.kind === 'prefix' ? ' --prefix' : ''}`);
  // The first false compare decides, so it is always among those shown.
  const end = Math.max(MAX_COMPARES, compares.findIndex(({ holds }) => holds === false) + 1);
  const shown = compares.slice(end - MAX_COMPARES, end);
  const command =
    succeeded === undefined || branch.length === 0
      ? keyEnds(compaction > 0 ? `compaction ${compaction}` : text, MAX_CHARS)
      : truncate(`${compares.length === 0 ? 'txn' : succeeded ? 'then' : 'else'} ${branch.join(', ')}`, MAX_CHARS);
  return (
    <div className={styles.requestRow}>
      <i style={{ flexGrow: share }} />
      <div className={styles.request} data-request={state}>
        {shown.map((compare, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a txn may repeat a compare
          <p key={at}>
            <code translate="no">
              {joinParts(
                [at === 0 ? 'txn if' : 'and', keyEnds(compare.text, MAX_CHARS), at > 0 && compares.length > MAX_COMPARES && '…'],
                ' ',
              )}
            </code>
            <b>
              {joinParts([
                compare.holds !== undefined && messages.storeChart.request.verdict(compare.holds),
                truncate(describeFound(messages.storeChart, compare) ?? '', MAX_CHARS),
              ])}
            </b>
          </p>
        ))}
        <p>
          <code translate="no">{command}</code>
          <b>{describeOutcome(messages, request, nameOf)}</b>
        </p>
      </div>
      <i style={{ flexGrow: 1 - share }} />
    </div>
  );
}
