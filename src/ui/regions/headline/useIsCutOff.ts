/** Measures whether the large line fits its box. */
import { useLayoutEffect, useState } from 'react';

export function useIsCutOff(line: HTMLElement | null, text: string): boolean {
  const [cutText, setCutText] = useState<string>();
  useLayoutEffect(() => {
    if (!line) return;
    const measure = () => {
      const lineHeight = Number.parseFloat(getComputedStyle(line).lineHeight);
      setCutText(line.scrollHeight > line.clientHeight + lineHeight / 2 ? text : undefined);
    };
    // A new observer reports once after the next layout, so it forces none.
    const observer = new ResizeObserver(measure);
    observer.observe(line);
    document.fonts.addEventListener('loadingdone', measure);
    return () => {
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', measure);
    };
  }, [line, text]);
  return cutText === text;
}
