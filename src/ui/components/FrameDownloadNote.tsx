/** Warns that a frame may block downloads. The browser does not tell the page when it blocks one. */
import { useMessages } from '../core/appContext.tsx';
import { isInFrame } from '../core/hosting/sandboxedFrame.ts';
import content from './dialogContent.module.css';

export function FrameDownloadNote() {
  const { inFrame } = useMessages().share;
  return isInFrame() ? <p className={content.intro}>{inFrame.note}</p> : undefined;
}
