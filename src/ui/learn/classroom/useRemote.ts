/** Binds the keys of a presentation remote in either window of a class, and keeps that window's screen awake. */
import { useEffect } from 'react';
import { useShortcut } from '../../core/keyboard/keyboardShortcuts.ts';
import type { PresenterCommand } from './channelProtocol.ts';

/** @param hasBlankKey false in a window without the app's settings store, if single-key shortcuts are off */
export function useRemote(
  press: (command: PresenterCommand) => void,
  isBlank: boolean,
  enterFullScreen: () => void,
  hasBlankKey = true,
): void {
  useShortcut('classNext', () => press({ type: 'next' }));
  useShortcut('classBack', () => press({ type: 'back' }));
  useShortcut(isBlank ? 'classUnblank' : 'classBlank', () => press({ type: 'blank' }), isBlank || hasBlankKey);
  useShortcut('classFullScreen', enterFullScreen);
  useShortcut('classEscape', () => press({ type: 'leaveFullScreen' }));
  useEffect(() => {
    // The API is missing on plain http. The browser refuses or releases the lock of a hidden page.
    const request = () => navigator.wakeLock?.request('screen').catch(() => undefined);
    const locks = [request()];
    const renew = () => document.hidden || locks.push(request());
    document.addEventListener('visibilitychange', renew);
    return () => {
      document.removeEventListener('visibilitychange', renew);
      for (const lock of locks) void lock?.then((held) => held?.release());
      leaveFullScreen();
    };
  }, []);
}

export function leaveFullScreen(): void {
  if (document.fullscreenElement) void document.exitFullscreen();
}
