/**
 * Renders only the rows of a long list that are near its viewport. The rows form blocks, and a block that is far from the viewport
 * is one empty element of the same height. Rows stay in the normal flow, so they wrap, and no script has to position them.
 */
import { type ReactNode, type RefObject, useEffect, useReducer, useRef } from 'react';
import { firstWhere } from '../../base/index.ts';

/** Keeps a list of a million rows below the greatest height that browsers lay out. */
const MAX_ESTIMATED_HEIGHT = '50000px';

interface VirtualRowsProps {
  /** The index of the first row, and one past that of the last. */
  readonly start: number;
  readonly end: number;
  /** A row's id grows with its index and decides its block, so that a row stays in its block when rows before it leave. */
  readonly idAt: (index: number) => number;
  /** The number of ids in a block. A very long list has blocks within blocks, and names the sizes from the outermost inwards. */
  readonly blockSizes: readonly number[];
  /** Whether the rows from `start` up to `end` include one that must be rendered wherever the viewport is. */
  readonly isRequired: (start: number, end: number) => boolean;
  /** It sets `--row-height`, which estimates the height of a row that has not been rendered yet. */
  readonly scroller: RefObject<HTMLElement | null>;
  readonly children: (index: number) => ReactNode;
}

export function VirtualRows(props: VirtualRowsProps): ReactNode {
  const { start, end, idAt, blockSizes, isRequired, scroller, children } = props;
  const [size, ...innerSizes] = blockSizes;
  if (size === undefined) return Array.from({ length: end - start }, (_, i) => children(start + i));
  const blocks = blocksOf(start, end, (index) => Math.floor(idAt(index) / size));
  return blocks.map(({ key, from, to }) => (
    <Block key={key} scroller={scroller} rowCount={to - from} isRequired={isRequired(from, to)}>
      <VirtualRows {...props} start={from} end={to} blockSizes={innerSizes} />
    </Block>
  ));
}

interface BlockRange {
  readonly key: number;
  readonly from: number;
  readonly to: number;
}

/** Finds the end of each block by binary search, so that the work does not grow with the number of rows. */
function blocksOf(start: number, end: number, keyAt: (index: number) => number): readonly BlockRange[] {
  const blocks: BlockRange[] = [];
  for (let from = start; from < end;) {
    const key = keyAt(from);
    const to = from + firstWhere(end - from, (i) => keyAt(from + i) > key);
    blocks.push({ key, from, to });
    from = to;
  }
  return blocks;
}

interface BlockProps extends Pick<VirtualRowsProps, 'scroller'> {
  readonly rowCount: number;
  readonly isRequired: boolean;
  readonly children: ReactNode;
}

function Block({ scroller, rowCount, isRequired, children }: BlockProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const observed = useRef({ isNear: false, height: 0 });
  const [, render] = useReducer((count: number) => count + 1, 0);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new observer reports the height with the new rows
  useEffect(() => {
    const observer = new IntersectionObserver(
      (entries) => {
        for (const entry of entries) observed.current = { isNear: entry.isIntersecting, height: entry.boundingClientRect.height };
        // A block that has left is emptied with the list's next render, which saves a layout.
        if (observed.current.isNear && !element.current?.hasChildNodes()) render();
      },
      { root: scroller.current, rootMargin: '120px 0px' },
    );
    if (element.current !== null) observer.observe(element.current);
    return () => observer.disconnect();
  }, [scroller, rowCount]);
  const { isNear, height } = observed.current;
  const isRendered = isNear || isRequired;
  const estimate = `min(${rowCount} * var(--row-height), ${MAX_ESTIMATED_HEIGHT})`;
  return (
    <div ref={element} role="presentation" style={isRendered ? undefined : { height: height || estimate }}>
      {isRendered && children}
    </div>
  );
}
