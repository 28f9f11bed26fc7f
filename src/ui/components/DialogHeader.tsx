/** A dialog's title and close button. */
import { CloseButton } from './Button.tsx';
import styles from './DialogHeader.module.css';

interface DialogHeaderProps {
  /** The id that the dialog's `labelledBy` refers to. */
  readonly id: string;
  readonly title: string;
  /** Accessible label of the close button. */
  readonly close: string;
  readonly onClose: () => void;
}

export function DialogHeader({ id, title, close, onClose }: DialogHeaderProps) {
  return (
    <header className={styles.head}>
      <h2 id={id}>{title}</h2>
      <CloseButton label={close} onClick={onClose} />
    </header>
  );
}
