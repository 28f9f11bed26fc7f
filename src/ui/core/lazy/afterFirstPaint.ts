/**
 * Defers lazy chunks until the first paint is over and the cluster is moving. Issuing the requests costs as much as rendering a
 * region, and on a slow connection they would delay the engine's download.
 */
import { useEffect, useState } from 'react';

/** From the first frame until playback has started, ms. */
const SETTLE_MS = 50;
/** Fallback for hidden tabs, which get no animation frames, ms. */
const TIMEOUT_MS = 250;
/** A run that is replaced while it starts never finishes starting; ms. */
const STARTUP_TIMEOUT_MS = 3_000;

let startup: Promise<unknown> = Promise.resolve();
let firstPaint: Promise<void> | undefined;
let hasPainted = false;

/** Makes {@link afterFirstPaint} wait for `work`, which must not reject. Call it before the first render. */
export function deferLazyChunks(work: Promise<unknown>): void {
  startup = Promise.race([work, new Promise((resolve) => setTimeout(resolve, STARTUP_TIMEOUT_MS))]);
}

/** Resolves shortly after the frame that follows startup and the first call, which happens during the first render. */
export function afterFirstPaint(): Promise<void> {
  firstPaint ??= startup.then(afterNextFrame);
  return firstPaint;
}

/** Whether the first paint is over. For content that needs no chunk, so it does not wait for startup. */
export function useAfterFirstPaint(): boolean {
  const [isAfter, setAfter] = useState(hasPainted);
  useEffect(() => {
    if (isAfter) hasPainted = true;
    else void afterNextFrame().then(() => setAfter(true));
  }, [isAfter]);
  return isAfter;
}

function afterNextFrame(): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, TIMEOUT_MS);
    requestAnimationFrame(() => setTimeout(resolve, SETTLE_MS));
  });
}
