/** The frame of all exhibits: a dialog with the title and summary. Each exhibit has its own chunk. */
import { type ComponentType, createElement } from 'react';
import { exhibitMessages } from '../../../i18n/index.ts';
import { Dialog } from '../../components/Dialog.tsx';
import { DialogHeader } from '../../components/DialogHeader.tsx';
import content from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { ExhibitId, OverlayProps } from '../../core/stores/overlay.ts';
import styles from './Exhibit.module.css';

const BODIES: Readonly<Record<ExhibitId, ComponentType>> = {
  lostWrites: lazyComponent(() => import('./LostWrites.tsx').then((m) => m.LostWrites), NotLoaded),
  majorities: lazyComponent(() => import('./Majorities.tsx').then((m) => m.Majorities), NotLoaded),
  protocols: lazyComponent(() => import('./Protocols.tsx').then((m) => m.Protocols), NotLoaded),
  transaction: lazyComponent(() => import('./Transaction.tsx').then((m) => m.Transaction), NotLoaded),
  goProgram: lazyComponent(() => import('./GoProgram.tsx').then((m) => m.GoProgram), NotLoaded),
};

export function ExhibitDialog({ exhibit }: OverlayProps['exhibit']) {
  const { overlay } = useApp();
  const texts = exhibitMessages(useMessages());
  const close = () => overlay.getState().close('exhibit');
  return (
    <Dialog labelledBy="exhibit-title" size="page" onClose={close}>
      <DialogHeader id="exhibit-title" title={texts[exhibit].title} close={texts.close} onClose={close} />
      <p className={content.lead}>{texts[exhibit].summary}</p>
      <div className={styles.exhibit} data-exhibit={exhibit}>
        {createElement(BODIES[exhibit])}
      </div>
    </Dialog>
  );
}

function NotLoaded() {
  return <p role="alert">{useMessages().panels.missing}</p>;
}
