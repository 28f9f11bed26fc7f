/** A hook for the layouts and popups that depend on the window's size. */
import { useEffect, useState } from 'react';
import { measureWindow, onWindowChange, type WindowSize } from '../theme/windowSize.ts';

/** Measuring forces a layout, so it is done when the window changes, and not at each render. */
export function useWindowSize(): WindowSize {
  const [size, setSize] = useState(() => measureWindow());
  useEffect(() => onWindowChange(() => setSize(measureWindow())), []);
  return size;
}
