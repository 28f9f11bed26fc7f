/**
 * Defers lazy chunks until the first paint is over and the cluster is moving. Issuing the requests costs as much as rendering a
 * region.
 */
import { useEffect, useState } from 'react';

/** From the first frame until playback has started, ms. */
const SETTLE_MS = 50;
/** Fallback for hidden tabs, which get no animation frames, ms. */
const TIMEOUT_MS = 250;

let firstPaint: Promise<void> | undefined;
let hasResolved = false;

/** Resolves shortly after the frame that follows the first call, which happens during the first render. */
export function afterFirstPaint(): Promise<void> {
  firstPaint ??= new Promise((resolve) => {
    const end = () => {
      hasResolved = true;
      resolve();
    };
    setTimeout(end, TIMEOUT_MS);
    requestAnimationFrame(() => setTimeout(end, SETTLE_MS));
  });
  return firstPaint;
}

/** Whether {@link afterFirstPaint} has resolved. */
export function useAfterFirstPaint(): boolean {
  const [isAfter, setAfter] = useState(hasResolved);
  useEffect(() => {
    if (!isAfter) void afterFirstPaint().then(() => setAfter(true));
  }, [isAfter]);
  return isAfter;
}
