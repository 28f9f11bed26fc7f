/** A dialog's title and close button. */
import controls from './controls.module.css';
import styles from './DialogHeader.module.css';
import { Icon } from './Icon.tsx';

interface DialogHeadProps {
  /** The id that the dialog's `labelledBy` refers to. */
  readonly id: string;
  readonly title: string;
  /** Accessible label of the close button. */
  readonly close: string;
  readonly onClose: () => void;
}

export function DialogHeader({ id, title, close, onClose }: DialogHeadProps) {
  return (
    <header className={styles.head}>
      <h2 id={id}>{title}</h2>
      <button type="button" className={controls.button} data-kind="quiet" data-icon="only" aria-label={close} onClick={onClose}>
        <Icon name="close" />
      </button>
    </header>
  );
}
