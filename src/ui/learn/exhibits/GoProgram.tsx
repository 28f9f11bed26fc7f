/** A commented Go program, and the steps that run it against the cluster in the tab. */
import { useState } from 'react';
import { shallow } from 'zustand/vanilla/shallow';
import { exampleGoProgram } from '../../../console/index.ts';
import { Button } from '../../components/Button.tsx';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useFrame, usePageState } from '../../core/hooks.ts';
import { thisCopy } from '../../core/hosting/thisCopy.ts';
import { openPortBridge } from '../../features/externalClients/portBridge.ts';
import { GO_SETUP, GoProgramField } from '../../features/goCode/GoCodeDialog.tsx';
import shared from './Exhibit.module.css';
import styles from './GoProgram.module.css';

export function GoProgram() {
  const texts = useMessages().exhibits.goProgram;
  const ports = usePageState(({ portBridge }) => (portBridge?.isDisconnected === false ? portBridge.ports : undefined));
  const voters = useFrame((frame) => frame.members.filter(({ isVoter }) => isVoter).map(({ ordinal }) => ordinal), shallow);
  const endpoints = voters.flatMap((ordinal) => ports?.[ordinal - 1] ?? []).map((port) => `127.0.0.1:${port}`);
  const program = exampleGoProgram(texts.comments, endpoints);
  const firstLine = program.split('\n').findIndex((line) => line.includes(texts.comments.deadline));
  return (
    <>
      <div className={styles.source}>
        <GoProgramField text={program} firstLine={firstLine}>
          {texts.realEtcd}
        </GoProgramField>
      </div>
      <h3>{texts.stepsTitle}</h3>
      <ol className={styles.steps}>
        <li>
          <PortsStep isOpen={endpoints.length > 0} />
        </li>
        <li>{texts.saveStep}</li>
        <li>
          {texts.runStep}
          <pre translate="no" className={shared.code}>
            {[...GO_SETUP, 'go run .'].join('\n')}
          </pre>
          <span className={shared.note}>{texts.proxy}</span>
        </li>
        <li>{texts.watchStep}</li>
      </ol>
    </>
  );
}

function PortsStep({ isOpen }: { readonly isOpen: boolean }) {
  const app = useApp();
  const messages = useMessages();
  const texts = messages.exhibits.goProgram;
  const [hasFailed, setFailed] = useState(false);

  async function connect(): Promise<void> {
    await openPortBridge(app).catch(app.actions.reportChunkError);
    // A toast would be behind the dialog.
    setFailed(app.pageState.getState().portBridge?.isDisconnected !== false);
    app.runs.getState().run.play();
    app.scheduler.wake();
  }

  if (!thisCopy().mayHaveLocalServer)
    return (
      <>
        {texts.hosted} <code translate="no">npm start</code>
      </>
    );
  return (
    <>
      {texts.portsStep}{' '}
      <Button aria-disabled={isOpen} onClick={isOpen ? undefined : () => void connect()}>
        {messages.externalClients.open}
      </Button>{' '}
      <b role="status">{isOpen ? texts.portsOpen : hasFailed && messages.externalClients.noServer}</b>
    </>
  );
}
