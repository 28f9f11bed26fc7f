/** Measures whether the large line fits its box. */
import { useLayoutEffect, useState } from 'react';

/** It also sets `data-wrapped` on the line's parent while the text wraps. */
export function useIsCutOff(line: HTMLElement | null, text: string): boolean {
  const [cutText, setCutText] = useState<string>();
  useLayoutEffect(() => {
    const row = line?.parentElement;
    if (!line || !row) return;
    const measure = () => {
      const lineHeight = Number.parseFloat(getComputedStyle(line).lineHeight);
      row.toggleAttribute('data-wrapped', line.scrollHeight > 1.5 * lineHeight);
      setCutText(line.scrollHeight > line.clientHeight + lineHeight / 2 ? text : undefined);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(line);
    document.fonts.addEventListener('loadingdone', measure);
    return () => {
      row.removeAttribute('data-wrapped');
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', measure);
    };
  }, [line, text]);
  return cutText === text;
}
