/**
 * Draws the branch tree above the timeline, at the same scale: one track per branch, starting at its fork. A click switches to it.
 */
import { type KeyboardEvent, type RefObject, useEffect, useRef, useState } from 'react';
import { Icon } from '../../../components/Icon.tsx';
import { Menu, type MenuItem } from '../../../components/popups/Menu.tsx';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { useBranches } from '../../../core/hooks.ts';
import { writeAttribute } from '../../../core/rendering/domWrites.ts';
import { useAfterLayout } from '../../../core/rendering/useAfterLayout.ts';
import type { Branch, BranchManager } from '../../../core/stores/branches.ts';
import { distinctNames } from '../../../session/branches/branchNames.ts';
import styles from './BranchTracks.module.css';
import { layoutTracks, type TrackRow } from './trackLayout.ts';

/** The timeline's scale, in px from its left edge. */
interface TrackScale {
  /** Bounds of the visible range. */
  readonly left: number;
  readonly right: number;
  /** @param time virtual µs, which may be outside the visible range */
  xOf(time: number): number;
}

/** Called with the scale whenever the timeline has been drawn. */
export type ScaleListener = (scale: TrackScale, live: number) => void;

/** @param tall in the phone's timeline tab */
export function BranchTracks({
  onScale,
  tall,
}: {
  readonly onScale: RefObject<ScaleListener | undefined>;
  readonly tall: boolean;
}) {
  const all = useMessages();
  const messages = all.branches;
  const { scheduler } = useApp();
  const tree = useBranches((branches) => branches.tree);
  const list = useRef<HTMLUListElement>(null);
  const rows = tree === undefined ? [] : layoutTracks(tree);
  const currentId = tree?.present;
  const requestNamePlacement = useAfterLayout(list, placeNames, [tree]);

  useEffect(() => {
    onScale.current = (scale, live) => {
      rows.forEach(({ branch }, i) => {
        const row = list.current?.children[i];
        if (row instanceof HTMLElement) placeRow(row, scale, branch, branch.id === currentId ? live : branch.end);
      });
      requestNamePlacement();
    };
    scheduler.invalidate();
    return () => {
      onScale.current = undefined;
    };
  });

  const shown = rows.find(({ branch }) => branch.id === currentId);
  if (tree === undefined || shown === undefined) return undefined;
  const names = distinctNames(all, tree.branches);
  const nameOf = ({ id }: Branch) => names.get(id) ?? '';
  return (
    <ul ref={list} className={styles.tracks} aria-label={messages.tree} data-region="branches" data-tall={tall}>
      {rows.map((row) => (
        <Track
          key={row.branch.id}
          row={row}
          isCurrent={row.branch.id === currentId}
          name={nameOf(row.branch)}
          currentName={nameOf(shown.branch)}
        />
      ))}
    </ul>
  );
}

/** px between the start of a track and its name. */
const GAP = 10;

function placeRow(row: HTMLElement, { left, right, xOf }: TrackScale, { forkAt }: Branch, end: number): void {
  const clampedX = (time: number) => Math.max(left, Math.min(right, xOf(time)));
  const from = clampedX(forkAt);
  const to = clampedX(end);
  row.style.setProperty('--from', `${Math.round(from)}px`);
  row.style.setProperty('--to', `${Math.round(Math.max(from, to))}px`);
  row.dataset.fork = String(from === xOf(forkAt));
}

/** Puts each name left of its fork if it fits, so that it does not cover the track. All are measured before one is moved. */
function placeNames(list: HTMLElement): void {
  const rows = [...list.querySelectorAll<HTMLElement>(':scope > li')];
  const fitsLeft = rows.map((row) => {
    const width = row.querySelector<HTMLElement>(`.${styles.name}`)?.offsetWidth ?? 0;
    return Number.parseFloat(row.style.getPropertyValue('--from')) - GAP - width > 0;
  });
  for (const [i, row] of rows.entries()) writeAttribute(row, 'data-side', fitsLeft[i] ? 'left' : 'right');
}

interface TrackProps {
  readonly row: TrackRow;
  readonly isCurrent: boolean;
  readonly name: string;
  /** Name of the current branch. */
  readonly currentName: string;
}

function Track({ row: { branch, rowsToParent }, isCurrent, name, currentName }: TrackProps) {
  const messages = useMessages().branches;
  const { branches } = useApp();
  const [isRenaming, setRenaming] = useState(false);
  const withManager = (act: (manager: BranchManager) => void) =>
    void branches
      .getState()
      .loadManager()
      .then((manager) => manager && act(manager));
  const choice = (id: 'compare' | 'rename' | 'delete', choose: () => void): MenuItem => ({
    id,
    text: messages[id],
    chosen: undefined,
    choose,
  });
  const rename = choice('rename', () => setRenaming(true));
  const compare = choice('compare', () => withManager((manager) => manager.compare(branch.id, [currentName, name])));
  const remove = choice('delete', () => withManager((manager) => manager.remove(branch.id, name)));
  const choices = isCurrent ? [rename] : [compare, rename, remove];
  return (
    <li
      className={styles.row}
      style={{ '--rows-to-parent': rowsToParent } as React.CSSProperties} // a custom property
      data-branch={branch.id}
      data-current={isCurrent}
      data-first={rowsToParent === 0}
    >
      {rowsToParent > 0 && <i className={styles.fork} />}
      <i className={styles.line} />
      {isRenaming ? (
        <Rename
          name={name}
          onDone={(typed) => {
            setRenaming(false);
            if (typed !== undefined) withManager((manager) => manager.rename(branch.id, typed.trim()));
          }}
        />
      ) : (
        <button
          data-control
          type="button"
          className={styles.pick}
          aria-current={isCurrent ? 'true' : undefined}
          aria-label={isCurrent ? messages.current(name) : name}
          onClick={() => withManager((manager) => manager.switchTo(branch.id))}
        >
          <span className={styles.name}>{name}</span>
        </button>
      )}
      <span className={styles.menu}>
        <Menu name="branch" label={messages.more(name)} button={<Icon name="more" />} iconOnly align="end" choices={choices} />
      </span>
    </li>
  );
}

/** Enter and blur commit the name; Esc cancels. */
function Rename({ name, onDone }: { readonly name: string; readonly onDone: (typed: string | undefined) => void }) {
  const messages = useMessages().branches;
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => field.current?.select(), []);
  const press = (event: KeyboardEvent<HTMLInputElement>) => {
    if (event.key !== 'Enter' && event.key !== 'Escape') return;
    event.preventDefault();
    event.stopPropagation();
    onDone(event.key === 'Enter' ? event.currentTarget.value : undefined);
  };
  return (
    <input
      ref={field}
      className={`${styles.name} ${styles.field}`}
      aria-label={messages.name}
      autoComplete="off"
      maxLength={60}
      defaultValue={name}
      onKeyDown={press}
      onBlur={(event) => onDone(event.currentTarget.value)}
    />
  );
}
