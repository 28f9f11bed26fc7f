/** A dialog that shows the console's last request as a Go program for etcd's client library. */

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { goProgram } from '../../../console/index.ts';
import { callLabel } from '../../../view/index.ts';
import { CopyButton } from '../../components/CopyButton.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogActions } from '../../components/DialogActions.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useRun } from '../../core/hooks.ts';
import { lastRequest } from '../../regions/console/lastRequest.ts';
import styles from './GoCodeDialog.module.css';

/** The commands that make a directory a Go module with etcd's client. */
export const GO_SETUP = ['go mod init example', 'go get go.etcd.io/etcd/client/v3'] as const;

interface GoProgramFieldProps {
  readonly text: string;
  /** The line to scroll to at first, counted from 0. */
  readonly firstLine: number;
  /** Shown beside the button. */
  readonly children: ReactNode;
}

export function GoCodeDialog() {
  const messages = useMessages().goCode;
  const { overlay, sessions } = useApp();
  const run = useRun();
  // Captured once, because playback may continue behind the dialog.
  const [call] = useState(() => lastRequest(run, sessions(run)?.active));
  const program = call && goProgram(call.request);
  const close = () => overlay.getState().close('goCode');
  return (
    <Dialog title={messages.title} size="page" onClose={close}>
      <p className={styles.intro}>
        {call === undefined ? messages.noRequest : (program === undefined ? messages.noProgram : messages.lead)(callLabel(call))}
      </p>
      {program !== undefined && (
        <GoProgramField text={program} firstLine={lineAfterConnecting(program)}>
          {messages.start} <code translate="no">{GO_SETUP.join('\n')}</code>
        </GoProgramField>
      )}
    </Dialog>
  );
}

function lineAfterConnecting(program: string): number {
  return program.split('\n').indexOf('\tdefer cli.Close()') + 1;
}

/** A program in a field, with a button that copies it. */
export function GoProgramField({ text, firstLine, children }: GoProgramFieldProps) {
  const messages = useMessages().goCode;
  const field = useRef<HTMLTextAreaElement>(null);
  const lineCount = text.trimEnd().split('\n').length;
  useEffect(() => {
    // The field has no height until its dialog is shown, which happens after this effect.
    const request = requestAnimationFrame(() => field.current?.scrollTo(0, (field.current.scrollHeight * firstLine) / lineCount));
    return () => cancelAnimationFrame(request);
  }, [firstLine, lineCount]);
  return (
    <>
      <textarea
        ref={field}
        className={styles.code}
        aria-label={messages.code}
        readOnly
        spellCheck={false}
        wrap="off"
        rows={lineCount}
        value={text.trimEnd()}
      />
      <p className={styles.setup}>{children}</p>
      <DialogActions>
        <CopyButton field={field} text={text} labels={messages} />
      </DialogActions>
    </>
  );
}
