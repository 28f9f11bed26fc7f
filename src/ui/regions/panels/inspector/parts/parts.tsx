/** The presentational parts that all views of the inspector are built from. */
import { type ComponentProps, type ReactNode, useId } from 'react';
import type { Selectable } from '../../../../core/stores/selection.ts';
import { termHue } from '../../../../core/theme/termHue.ts';
import styles from './parts.module.css';
import { useFollowCause } from './useFollowCause.ts';

interface SectionProps {
  readonly title: string;
  /** Only screen readers get the title. */
  readonly hidesTitle?: boolean;
  readonly children: ReactNode;
}

/** A titled part of a view. */
export function Section({ title, hidesTitle = false, children }: SectionProps) {
  const titleId = useId();
  return (
    <section className={styles.section} aria-labelledby={titleId}>
      <h4 id={titleId} className={hidesTitle ? 'visually-hidden' : undefined}>
        {title}
      </h4>
      {children}
    </section>
  );
}

interface FieldsProps {
  /** `row` has large values below their names. `columns` continues in a second column after four fields, if there is room. */
  readonly layout?: 'list' | 'row' | 'columns';
  readonly children: ReactNode;
}

/** A list of `Field`s. */
export function Fields({ layout = 'list', children }: FieldsProps) {
  return (
    <dl className={styles.fields} data-fields={layout}>
      {children}
    </dl>
  );
}

export function Field({ name, children }: { readonly name: ReactNode; readonly children: ReactNode }) {
  return (
    <div>
      <dt>{name}</dt>
      <dd>{children}</dd>
    </div>
  );
}

/** @param children the rows: `tr` elements that start with a `th` */
export function Table({ columns, children }: { readonly columns: readonly string[]; readonly children: ReactNode }) {
  return (
    <div className={styles.tableScroller}>
      <table className={styles.table}>
        <thead>
          <tr>
            {columns.map((column) => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}

/** Secondary text: an explanation of terms, or the reason why something is missing. */
export function Note({ children }: { readonly children: ReactNode }) {
  return <p className={styles.note}>{children}</p>;
}

/** A number, key or identifier, in the monospace font. */
export function Code({ children }: { readonly children: ReactNode }) {
  return (
    <code translate="no" className={styles.code}>
      {children}
    </code>
  );
}

/** A term's number on its colour. */
export function TermBadge({ term }: { readonly term: number }) {
  return (
    <span className={styles.term} data-hue={termHue(term)}>
      {term}
    </span>
  );
}

/** A link that shows another item in the inspector. The playhead stays, and Back returns. */
export function InspectLink({ item, children }: { readonly item: Selectable; readonly children: ReactNode }) {
  const follow = useFollowCause();
  return <LinkButton onClick={() => follow(item)}>{children}</LinkButton>;
}

/** A button that looks like a link. */
export function LinkButton(props: Omit<ComponentProps<'button'>, 'type' | 'className'>) {
  return <button type="button" className={styles.link} {...props} />;
}
