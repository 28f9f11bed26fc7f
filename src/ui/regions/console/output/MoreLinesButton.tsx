/** Says that the output continues below the view. It stands in the prompt's line, where it covers no output. */
import type { SessionState } from '../../../../console/index.ts';
import { useMessages } from '../../../core/appContext.tsx';
import styles from './Scrollback.module.css';
import type { OutputScroll } from './useOutputScroll.ts';

export function MoreLinesButton({ scroll, session }: { readonly scroll: OutputScroll; readonly session: SessionState }) {
  const messages = useMessages().console;
  // A typed command needs the width. The output's shadow still shows that it continues.
  if (!scroll.hasMoreBelow || session.input !== '') return undefined;
  return (
    <button
      type="button"
      className={styles.moreLines}
      data-action="more-lines"
      aria-keyshortcuts="Shift+PageDown"
      // The input keeps the focus, and so a phone its keyboard.
      onMouseDown={(event) => event.preventDefault()}
      // Paging might never catch up with a running command.
      onClick={() => (session.running === undefined ? scroll.scrollByPage(1) : scroll.setMode('end'))}
    >
      ↓ {messages.moreLines}
    </button>
  );
}
