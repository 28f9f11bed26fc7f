/** Chooses the first wording that the large line shows whole, by rendering one after another before the browser paints. */
import { useLayoutEffect, useState } from 'react';
import type { HeadlineTexts } from '../../../i18n/index.ts';

/**
 * Also sets `data-wrapped` on the line's parent while it has several lines. Measuring forces a layout, so a change of the small
 * line alone, which is frequent, measures nothing.
 */
export function useFittingWording(line: HTMLElement | null, wordings: readonly HeadlineTexts[]): HeadlineTexts | undefined {
  const key = wordings.map(({ statement }) => statement).join('\n');
  const [attempt, setAttempt] = useState({ key, index: 0 });
  if (attempt.key !== key) setAttempt({ key, index: 0 });
  const hasShorter = attempt.index < wordings.length - 1;
  useLayoutEffect(() => {
    const row = line?.parentElement;
    if (!line || !row) return;
    const lineHeight = Number.parseFloat(getComputedStyle(line).lineHeight);
    row.toggleAttribute('data-wrapped', line.scrollHeight > 1.5 * lineHeight);
    if (hasShorter && line.scrollHeight > line.clientHeight + lineHeight / 2) setAttempt({ ...attempt, index: attempt.index + 1 });

    const sizeOf = () => `${line.clientWidth} ${line.clientHeight}`;
    const measuredSize = sizeOf();
    const startOver = () => setAttempt({ ...attempt, index: 0 });
    const observer = new ResizeObserver(() => sizeOf() !== measuredSize && startOver());
    observer.observe(line);
    document.fonts.addEventListener('loadingdone', startOver);
    return () => {
      row.removeAttribute('data-wrapped');
      observer.disconnect();
      document.fonts.removeEventListener('loadingdone', startOver);
    };
  }, [line, attempt, hasShorter]);
  return wordings[attempt.index];
}
