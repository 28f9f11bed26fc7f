/** A list of content to open. A row may have buttons to start over and to copy its link. */
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import { CopyLinkButton } from '../lessons/CopyLinkButton.tsx';
import type { CatalogRow } from './catalogPages.ts';
import styles from './RowList.module.css';

export interface RowListProps {
  readonly rows: readonly CatalogRow[];
  /** Undefined: no links. */
  readonly pageUrl?: string | undefined;
  /** Closes the dialog, before a row's action. */
  readonly onClose: () => void;
}

export function RowList({ rows, pageUrl, onClose }: RowListProps) {
  const texts = useMessages().catalog;
  function run(action: () => void): void {
    onClose();
    action();
  }
  return (
    <ul className={styles.list} data-has-links={pageUrl !== undefined && rows.some(({ link }) => link !== undefined)}>
      {rows.map(({ id, title, details = [], description, link, open, restart }) => (
        <li key={id}>
          <button type="button" className={styles.row} data-item={id} onClick={() => run(open)}>
            <span>{title}</span>
            <small>{details.filter(Boolean).join(' · ')}</small>
            {description !== undefined && <small className={styles.description}>{description}</small>}
          </button>
          {restart && <Button onClick={() => run(restart)}>{texts.startOver}</Button>}
          {link && pageUrl !== undefined && <CopyLinkButton link={`${pageUrl}?${link.kind}=${link.id}`} isIconOnly />}
        </li>
      ))}
    </ul>
  );
}
