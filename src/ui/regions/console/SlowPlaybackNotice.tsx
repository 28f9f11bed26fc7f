/** A notice about where to change the speed, for a script that stays slower than real time, as in a lesson or at a fixed speed. */
import { useEffect, useState } from 'react';
import type { SessionState } from '../../../console/index.ts';
import { useAnnouncement } from '../../core/announcer/useAnnouncement.ts';
import { useMessages } from '../../core/appContext.tsx';
import { useRunState } from '../../core/hooks.ts';
import styles from './SlowPlaybackNotice.module.css';

/** Real time that a script may run slowly before the notice appears. */
const NOTICE_DELAY_MS = 5000;

export function SlowPlaybackNotice({ session }: { readonly session: SessionState }) {
  const messages = useMessages();
  const isSlow = useRunState(
    ({ factor, playing, atLive, isWaitingForTyping }) => playing && atLive && factor < 1 && !isWaitingForTyping,
  );
  const isAuto = useRunState(({ speed }) => speed === 'auto');
  const isSlowScript = isSlow && isScript(session);
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    if (!isSlowScript) return;
    const timer = setTimeout(() => setLong(true), NOTICE_DELAY_MS);
    return () => {
      clearTimeout(timer);
      setLong(false);
    };
  }, [isSlowScript]);
  const notice = isLong && messages.console.slow(messages.chrome.speedMenu, isAuto ? messages.chrome.auto : messages.chrome.fixed);
  useAnnouncement(notice);
  return notice && <p className={styles.slow}>{notice}</p>;
}

/** Whether several commands are running or queued, and the current one is waiting neither for input nor on a stream. */
function isScript({ running, queue }: SessionState): boolean {
  if (running === undefined || running.waiting?.for === 'input' || running.waiting?.for === 'stream') return false;
  return queue.length > 0 || /[\n;|&]/.test(running.line);
}
