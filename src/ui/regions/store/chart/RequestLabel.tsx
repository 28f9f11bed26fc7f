/** The label at the foot of the request's line: the command, what came back, and a txn's compares. */
import type { ReactNode } from 'react';
import { truncate } from '../../../../base/index.ts';
import type { DrawnRequest, StoreChartData } from '../../../../view/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import { useMention } from '../../../core/selection/useMention.ts';
import { useDrawn } from '../../../core/views/drawnContext.ts';
import { keyEnds } from '../../log/cellText.ts';
import styles from './ChartFooter.module.css';
import { compareText, describeFound, describeOutcome, describeSource, joinParts } from './chartTexts.ts';

const MAX_CHARS = 80;
/** Up to this width in em, a result stands below its command. */
const MAX_STACKED_WIDTH = 36;
const MAX_COMPARES = 2;

interface RequestLabelProps {
  readonly request: DrawnRequest;
  readonly store: StoreChartData;
  /**
   * The line's position, as a share of the chart's width. Dividing the free space in that ratio puts a label of any width under it.
   */
  readonly share: number;
  /** The chart's width, em. */
  readonly width: number;
  readonly sender: number | undefined;
}

export function RequestLabel({ request, store, share, width, sender }: RequestLabelProps) {
  const messages = useMessages();
  const { storeDetails, log } = useDrawn();
  const { state, compares } = request;
  // The first false compare decides, so it is always among those shown.
  const end = Math.max(MAX_COMPARES, compares.findIndex(({ holds }) => holds === false) + 1);
  const shown = compares.slice(end - MAX_COMPARES, end);
  const source = describeSource(messages.storeChart, store, storeDetails);
  const name = sender === undefined ? undefined : messages.clientName(sender);
  const isMarked = useMention(`client ${sender ?? 0}`);
  const prefix = name && <>{isMarked ? <b data-mentioned>{name}</b> : name}: </>;
  return (
    <div className={styles.requestRow}>
      <i style={{ flexGrow: share }} />
      <div
        className={styles.request}
        data-request={state}
        data-stacked={width <= MAX_STACKED_WIDTH || undefined}
        data-compares={shown.length > 0 || undefined}
      >
        {shown.map((compare, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a txn may repeat a compare
          <p key={at}>
            <code translate="no">
              <span>
                {at === 0 && prefix}
                {joinParts(
                  [
                    at === 0 ? 'txn if' : 'and',
                    keyEnds(compareText(compare), MAX_CHARS),
                    at > 0 && compares.length > MAX_COMPARES && '…',
                  ],
                  ' ',
                )}
              </span>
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
          <code translate="no">
            <span>
              {shown.length === 0 && prefix}
              <CommandText request={request} />
            </span>
          </code>
          <b>
            <span>
              {describeOutcome(messages, request, Boolean(storeDetails ?? log))}
              {source && <span className={styles.source}> ({source})</span>}
            </span>
          </b>
        </p>
      </div>
      <i style={{ flexGrow: 1 - share }} />
    </div>
  );
}

/** Browsers would break a flag or a key after its hyphen. */
function words(text: string): ReactNode {
  return text.split(/(\S*-\S*)/).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      // biome-ignore lint/suspicious/noArrayIndexKey: a command may repeat a word
      <span key={at} className={styles.word}>
        {part}
      </span>
    ),
  );
}

/** Of a txn, the branches that may run or have run, and its success branch struck out if that was skipped. */
function CommandText({ request: { text, compaction, compares, branches, succeeded } }: Pick<RequestLabelProps, 'request'>) {
  const success = branches?.success && truncate(`${compares.length === 0 ? 'txn' : 'then'} ${branches.success}`, MAX_CHARS);
  const failure = succeeded !== true && branches?.failure && truncate(`else ${branches.failure}`, MAX_CHARS);
  if (!success && !failure) return words(keyEnds(compaction > 0 ? `compaction ${compaction}` : text, MAX_CHARS));
  if (succeeded !== false || !success) return words(joinParts([success, failure], '; '));
  return (
    <>
      <del>{success}</del> {failure}
    </>
  );
}
