/** A revision number as a button. Hovering or selecting it highlights the related items across the page. */
import type { Bytes } from '../../../../base/index.ts';
import { useApp, useMessages } from '../../../core/appContext.tsx';
import { termHue } from '../../../core/theme/termHue.ts';
import styles from './RevisionButton.module.css';

interface RevisionButtonProps {
  readonly revision: number;
  /** Term of the entry that created it; 0 = unknown. */
  readonly term: number;
  readonly selected: boolean;
  /** Also selects the bar of this key. */
  readonly storeKey?: Bytes;
}

export function RevisionButton({ revision, term, selected, storeKey }: RevisionButtonProps) {
  const messages = useMessages().storeDetails.keys;
  const { arrangement, selection } = useApp();
  const target = { type: 'revision' as const, revision };
  return (
    <button
      type="button"
      className={styles.revision}
      data-revision={revision}
      data-hue={termHue(term)}
      aria-label={messages.select(revision)}
      aria-pressed={selected}
      onClick={() => {
        selection.getState().select(selected ? undefined : target);
        if (!selected && storeKey !== undefined)
          arrangement.dispatch({ type: 'selectBar', bar: { key: storeKey, modRevision: revision } });
      }}
      onPointerOver={(event) => {
        event.stopPropagation(); // hovers the revision instead of the enclosing row
        selection.getState().hover(target);
      }}
      onFocus={(event) => {
        if (event.currentTarget.matches(':focus-visible')) selection.getState().hover(target);
      }}
      onBlur={() => selection.getState().hover(undefined)}
    >
      {revision}
    </button>
  );
}
