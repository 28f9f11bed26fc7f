/** A hint for a write that came too late for a cut-off leader. It is there while the write still waits, and after it has failed. */
import type { MouseEvent } from 'react';
import { deepEqual } from '../../../base/index.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useApp, useMessages } from '../../core/appContext.tsx';
import type { ConsoleTab } from '../../core/consoles/consoles.ts';
import { useDisclosure } from '../../core/disclosureContext.tsx';
import { useFrame, useHasChallenge, useRunState, useRuns } from '../../core/hooks.ts';
import { consoleRegistryOf } from './appConsoles.ts';
import { allowsEarlierWrite, earlierWriteOf, sendEarlier } from './earlierWrite.ts';
import styles from './output/Scrollback.module.css';
import { useIsTouchForm } from './prompt/touchForm.ts';

export function EarlierWriteOffer({ tab }: { readonly tab: ConsoleTab }) {
  const app = useApp();
  const messages = useMessages();
  const isTouch = useIsTouchForm();
  const isAllowed = useRuns(allowsEarlierWrite);
  const hasChallenge = useHasChallenge();
  const { explanations, future } = useDisclosure();
  const write = useFrame((frame) => earlierWriteOf(frame, tab), deepEqual);
  // After a reload, the earlier part of a long run is missing for a while.
  const isReachable = useRunState(({ atLive, missing }) => atLive && (missing?.until ?? 0) <= (write?.sendAt ?? 0));
  const isOffered = write !== undefined && isReachable && isAllowed && !hasChallenge && explanations && future;
  useAnnouncement(
    isOffered && messages.announcements.offer(messages.console.steppedDown(write.name), messages.console.sendEarlier),
  );
  if (!isOffered) return undefined;

  const onClick = (event: MouseEvent): void => {
    // A click on a line of the scrollback would select its request.
    event.stopPropagation();
    // The button is about to go. On a phone, the prompt would open the keyboard.
    if (!isTouch) app.pageState.getState().prompt?.focus();
    void sendEarlier(app, consoleRegistryOf(app, messages).storeFor, tab.client, write);
  };
  return (
    <div className={styles.earlierWrite} data-landmark="offer">
      {messages.console.steppedDown(write.name)}
      <button type="button" className={styles.link} data-action="send-earlier" onClick={onClick}>
        {messages.console.sendEarlier}
      </button>
    </div>
  );
}
