/** The dialog that explains why a run link or file could not be opened. */
import { sayRunRefusal, sendingWords } from '../../../i18n/index.ts';
import { chooseFile } from '../../components/chooseFile.ts';
import { useHouse, useWords } from '../../core/appContext.tsx';
import controls from '../../components/controls.module.css';
import { Dialog } from '../../components/Dialog.tsx';
import { useArrivals } from '../../core/hooks.ts';
import styles from '../../components/dialogContent.module.css';
import { takeFile } from '../../persistence/importExport/openUserFile.ts';

export function RefusedRun() {
  const messages = useWords();
  const text = sendingWords(messages);
  const app = useHouse();
  const refused = useArrivals((arrivals) => arrivals.refused);
  const close = () => app.arrivals.getState().refuse(undefined);
  if (refused === undefined) return undefined;
  const { name, refusal } = refused;
  const { why, where } =
    refusal.code === 'unreadable' ? { why: messages.restore.unreadable, where: refusal.message } : sayRunRefusal(messages, refusal);
  const another = () =>
    chooseFile((file) => {
      close();
      void takeFile(app, file);
    });
  return (
    <Dialog labelledBy="refused-title" size="text" onClose={close}>
      <div data-refusal={refusal.code}>
        <h2 id="refused-title" className={styles.title}>
          {name === '' ? text.refusedLink : text.refused(name)}
        </h2>
        <p className={styles.lead}>{why}</p>
        {where !== '' && (
          <p className={styles.where}>
            <code>{where}</code>
          </p>
        )}
        <p className={styles.note}>{text.unchanged}</p>
        <footer className={styles.foot}>
          {name !== '' && (
            <button type="button" className={controls.button} onClick={another}>
              {messages.restore.another}
            </button>
          )}
          <button type="button" className={controls.button} data-kind="primary" onClick={close}>
            {text.close}
          </button>
        </footer>
      </div>
    </Dialog>
  );
}
