/** The page's standard buttons. */
import type { ComponentProps } from 'react';
import controls from './controls.module.css';
import { Icon, type IconName } from './Icon.tsx';

interface ButtonProps extends Omit<ComponentProps<'button'>, 'type'> {
  readonly kind?: 'primary' | 'quiet' | undefined;
}

export function Button({ kind, className, ...props }: ButtonProps) {
  const classes = className === undefined ? controls.button : `${controls.button} ${className}`;
  return <button type="button" className={classes} data-kind={kind} {...props} />;
}

/** The primary button of a form. */
export function SubmitButton(props: Omit<ButtonProps, 'kind' | 'className'>) {
  return <button type="submit" className={controls.button} data-kind="primary" {...props} />;
}

interface IconButtonProps extends Omit<ButtonProps, 'children'> {
  readonly icon: IconName;
  /** The accessible name. */
  readonly label: string;
}

export function IconButton({ icon, label, ...props }: IconButtonProps) {
  return (
    <Button data-icon="only" aria-label={label} {...props}>
      <Icon name={icon} />
    </Button>
  );
}

/** It comes last in its row, after Maximize. */
export function CloseButton(props: Omit<IconButtonProps, 'icon' | 'kind'>) {
  return <IconButton icon="close" kind="quiet" {...props} />;
}
