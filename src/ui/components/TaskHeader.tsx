/** The header that lessons, challenges and the article's companion share: a title, the state, and the button to leave. */

import type { ComponentProps, ReactNode } from 'react';
import { useTextForm } from '../core/views/textForm.ts';
import { CloseButton } from './Button.tsx';
import { RegionHeading } from './outline/RegionHeading.tsx';
import styles from './TaskHeader.module.css';

interface TaskHeaderProps extends Omit<ComponentProps<'section'>, 'className' | 'title'> {
  /** Stands before the title in bold, such as the word Challenge. */
  readonly prefix?: string | undefined;
  readonly title: ReactNode;
  readonly state: ReactNode;
  /** Undefined: the user leaves by another control. */
  readonly close: { readonly label: string; readonly action?: string; readonly onClick: () => void } | undefined;
}

/** @param children buttons before the one that leaves */
export function TaskHeader({ prefix, title, state, close, children, ...props }: TaskHeaderProps) {
  return (
    <section className={styles.head} data-form={useTextForm()} {...props}>
      <RegionHeading region="task" />
      <div className={styles.position}>
        <p className={styles.title}>
          {prefix && <b>{prefix}</b>} <span>{title}</span>
        </p>
        {state}
      </div>
      {children}
      {close && <CloseButton data-action={close.action} label={close.label} title={close.label} onClick={close.onClick} />}
    </section>
  );
}
