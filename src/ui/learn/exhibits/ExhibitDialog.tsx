/** The frame of all exhibits: a dialog with the title and summary. Each exhibit has its own chunk. */

import { type ComponentType, createElement } from 'react';
import { ChunkError } from '../../components/ChunkError.tsx';
import { Dialog } from '../../components/Dialog.tsx';
import content from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { lazyComponent } from '../../core/lazy/lazyComponent.tsx';
import type { ExhibitId, OverlayProps } from '../../core/stores/overlay.ts';
import styles from './Exhibit.module.css';

const BODIES: Readonly<Record<ExhibitId, ComponentType>> = {
  lostWrites: lazyComponent(() => import('./LostWrites.tsx').then((m) => m.LostWrites), ChunkError),
  majorities: lazyComponent(() => import('./Majorities.tsx').then((m) => m.Majorities), ChunkError),
  protocols: lazyComponent(() => import('./Protocols.tsx').then((m) => m.Protocols), ChunkError),
  transaction: lazyComponent(() => import('./Transaction.tsx').then((m) => m.Transaction), ChunkError),
  goProgram: lazyComponent(() => import('./GoProgram.tsx').then((m) => m.GoProgram), ChunkError),
};

export function ExhibitDialog({ exhibit }: OverlayProps['exhibit']) {
  const { overlay } = useApp();
  const texts = useMessages().exhibits;
  const close = () => overlay.getState().close('exhibit');
  return (
    <Dialog title={texts[exhibit].title} size="page" onClose={close}>
      <p className={content.intro}>{texts[exhibit].summary}</p>
      <div className={styles.exhibit} data-exhibit={exhibit}>
        {createElement(BODIES[exhibit])}
      </div>
    </Dialog>
  );
}
