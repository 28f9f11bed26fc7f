/** One group of the Practice page. It shows the first few rows of each kind, and on request all rows under their kinds. */
import { Fragment, useId, useState } from 'react';
import { Button } from '../../components/Button.tsx';
import { useMessages } from '../../core/appContext.tsx';
import styles from './CatalogDialog.module.css';
import type { CatalogRow } from './catalogPages.ts';
import type { PracticeGroup } from './practiceGroups.ts';
import { RowList, type RowListProps } from './RowList.tsx';

/** With this many rows each, the three groups fit on a laptop's screen. */
const MAX_FIRST_ROWS = 4;

export function PracticeGroupList({ group, ...listProps }: { readonly group: PracticeGroup } & Omit<RowListProps, 'rows'>) {
  const texts = useMessages().catalog;
  const [isExpanded, setExpanded] = useState(false);
  const titleId = useId();
  const count = group.kinds.reduce((sum, { rows }) => sum + rows.length, 0);
  return (
    <section aria-labelledby={titleId}>
      <div className={styles.group}>
        <h3 id={titleId}>{group.title}</h3>
        <Button data-action="showAllRows" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
          {isExpanded ? texts.showFewer : texts.showAll(count)}
        </Button>
      </div>
      {isExpanded ? (
        group.kinds.map(({ title, about, rows }) => (
          <Fragment key={title}>
            <h4 className={styles.kind}>
              {title} <small className={styles.about}>{about}</small>
            </h4>
            <RowList rows={rows} {...listProps} />
          </Fragment>
        ))
      ) : (
        <RowList rows={firstRows(group)} {...listProps} />
      )}
    </section>
  );
}

/** Each row takes one line, and names its kind. */
function firstRows({ kinds }: PracticeGroup): readonly CatalogRow[] {
  const countPerKind = Math.floor(MAX_FIRST_ROWS / kinds.length);
  return kinds.flatMap(({ label, rows }) =>
    rows.slice(0, countPerKind).map((row) => ({ ...row, description: undefined, details: [...(row.details ?? []), label] })),
  );
}
