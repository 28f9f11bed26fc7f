/** A dialog that shows the console's last request as a Go program for etcd's client library. */
import { useEffect, useRef, useState } from 'react';
import { goProgram } from '../../../console/index.ts';
import { goCodeWords } from '../../../i18n/index.ts';
import { CopyButton } from '../../components/CopyButton.tsx';
import { useHouse, useWords } from '../../core/appContext.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHead } from '../../components/DialogHeader.tsx';
import { useRun } from '../../core/hooks.ts';
import styles from './GoCodeDialog.module.css';
import { lastAsked } from './lastRequest.ts';

const SETUP_COMMAND = 'go mod init example && go get go.etcd.io/etcd/client/v3';

export function GoDialog() {
  const words = goCodeWords(useWords());
  const { arrivals, sessions } = useHouse();
  const run = useRun();
  // Captured once, because playback may continue behind the dialog.
  const [call] = useState(() => lastAsked(run, sessions(run)?.active));
  const program = call && goProgram(call.request);
  const close = () => arrivals.getState().open(undefined);
  return (
    <Dialog labelledBy="go-title" size="page" onClose={close}>
      <DialogHead id="go-title" title={words.title} close={words.close} onClose={close} />
      <p className={styles.lead}>
        {call === undefined ? words.nothing : (program === undefined ? words.noProgram : words.lead)(call.text)}
      </p>
      {program !== undefined && <Program text={program} />}
    </Dialog>
  );
}

function Program({ text }: { readonly text: string }) {
  const words = goCodeWords(useWords());
  const field = useRef<HTMLTextAreaElement>(null);
  const first = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    first.current?.focus();
    // Scrolls past the connection boilerplate to the request at the end.
    field.current?.scrollTo(0, field.current.scrollHeight);
  }, []);
  return (
    <>
      <textarea
        ref={field}
        className={styles.code}
        aria-label={words.code}
        readOnly
        spellCheck={false}
        wrap="off"
        rows={text.trimEnd().split('\n').length}
        value={text.trimEnd()}
      />
      <div className={styles.foot}>
        <CopyButton ref={first} field={field} words={words} />
        <p>
          {words.start} <code>{SETUP_COMMAND}</code>
        </p>
      </div>
    </>
  );
}
