/** A text with buttons, above the page or the headline. The buttons move below the text where they do not fit beside it. */
import type { ComponentProps, ReactNode } from 'react';
import styles from './Banner.module.css';
import { CloseButton } from './Button.tsx';

interface BannerProps extends Omit<ComponentProps<'section'>, 'className'> {
  /** A class of the style sheet. Only 'challenge' stays where it is rendered; the others move to the edge of the page. */
  readonly variant?: 'page' | 'compact' | 'welcome' | 'unsafe' | 'alert' | 'challenge';
  readonly buttons?: ReactNode;
  /** Adds a Close button after the others. */
  readonly close?: { readonly label: string; readonly onClick: () => void } | undefined;
  /** Full-width content above the text and the buttons. */
  readonly header?: ReactNode;
  /** Full-width content below them. */
  readonly footer?: ReactNode;
}

export function Banner({ variant = 'page', buttons, close, header, footer, children, ...props }: BannerProps) {
  return (
    <section className={styles[variant]} {...props}>
      {header}
      <div className={styles.row}>
        {children}
        <div className={styles.buttons}>
          {buttons}
          {close && <CloseButton title={close.label} {...close} />}
        </div>
      </div>
      {footer}
    </section>
  );
}

export function BannerText(props: Omit<ComponentProps<'p'>, 'className'>) {
  return <p className={styles.text} {...props} />;
}
