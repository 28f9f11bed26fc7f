/** Warns that a frame may block downloads. The browser does not tell the page when it blocks one. */
import { shareMessages } from '../../i18n/index.ts';
import { useMessages } from '../core/appContext.tsx';
import { isInFrame } from '../core/sandboxedFrame.ts';
import content from './dialogContent.module.css';

export function FrameDownloadNote() {
  const { inFrame } = shareMessages(useMessages());
  return isInFrame() ? <p className={content.intro}>{inFrame.note}</p> : undefined;
}
