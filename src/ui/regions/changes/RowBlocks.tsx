/**
 * Virtualizes the list of changes. The rows form blocks by their ids, and a block that is far from the view is one empty element of
 * the same height. Rows stay in the normal flow, so they wrap, and no script has to position them.
 */
import { type ReactNode, type RefObject, useEffect, useReducer, useRef } from 'react';
import type { ListRow } from './listRows.ts';

const BLOCK_SIZE = 10;
/** This many of the newest rows up to the playhead are always rendered, so that a new row does not wait for an observer. */
const NEWEST_COUNT = 24;

interface RowBlocksProps {
  readonly rows: readonly ListRow[];
  /** The number of rows up to the playhead. */
  readonly reachedCount: number;
  /** This row is always rendered, because a screen reader reads it. */
  readonly activeId: number | undefined;
  readonly scroller: RefObject<HTMLElement | null>;
  readonly children: (row: ListRow, index: number) => ReactNode;
}

export function RowBlocks({ rows, reachedCount, activeId = 0, scroller, children }: RowBlocksProps) {
  const blockOf = (id: number): number => Math.floor(id / BLOCK_SIZE);
  const blocks = new Map<number, readonly [start: number, end: number]>();
  for (const [index, { id }] of rows.entries()) blocks.set(blockOf(id), [blocks.get(blockOf(id))?.[0] ?? index, index + 1]);
  return [...blocks].map(([block, [start, end]]) => (
    <Block
      key={block}
      scroller={scroller}
      rowCount={end - start}
      isRequired={(end > reachedCount - NEWEST_COUNT && start <= reachedCount) || block === blockOf(activeId)}
    >
      {() => rows.slice(start, end).map((row, i) => children(row, start + i))}
    </Block>
  ));
}

interface BlockProps extends Pick<RowBlocksProps, 'scroller'> {
  readonly rowCount: number;
  readonly isRequired: boolean;
  readonly children: () => ReactNode;
}

function Block({ scroller, rowCount, isRequired, children }: BlockProps) {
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
  return (
    <div
      ref={element}
      role="presentation"
      style={isRendered ? undefined : { height: height || `calc(${rowCount} * var(--row-height))` }}
    >
      {isRendered && children()}
    </div>
  );
}
