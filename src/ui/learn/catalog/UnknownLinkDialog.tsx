/** Says that a link names no known lesson, drill, scene or switch, and lists those that exist with their ids. */
import { DRILLS, LESSONS, SCENES } from '../../../lessons/index.ts';
import { UNSAFE_SWITCHES } from '../../../workers/index.ts';
import { Dialog } from '../../components/Dialog.tsx';
import content from '../../components/dialogContent.module.css';
import { useApp, useMessages } from '../../core/appContext.tsx';
import { useLanguage } from '../../core/hooks.ts';
import type { OverlayProps } from '../../core/stores/overlay.ts';
import { openContent } from '../openContent.ts';
import { RowList } from './RowList.tsx';

const MAX_ID_LENGTH = 30;

export function UnknownLinkDialog({ kind, id: requestedId }: OverlayProps['unknownLink']) {
  const messages = useMessages().contentLinks;
  const { switches } = useMessages().lab;
  const language = useLanguage();
  const app = useApp();
  const close = () => app.overlay.getState().close('unknownLink');
  const choices =
    kind === 'lab'
      ? UNSAFE_SWITCHES.map((id) => ({ id, title: switches[id].title }))
      : { lesson: LESSONS, drill: DRILLS, scene: SCENES }[kind].map(({ id, title }) => ({ id, title: title[language] }));
  const rows = choices.map(({ id, title }) => ({ id, title, details: [id], open: () => void openContent(app, { kind, id }) }));
  const shownId = requestedId.length > MAX_ID_LENGTH ? `${requestedId.slice(0, MAX_ID_LENGTH)}…` : requestedId;
  return (
    <Dialog title={messages.unknown[kind](shownId)} size="text" onClose={close}>
      <p className={content.intro}>{messages.choose}</p>
      <RowList rows={rows} onClose={close} />
    </Dialog>
  );
}
