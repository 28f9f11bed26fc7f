/**
 * A worker that ticks every 4 ms. A hidden tab gets no animation frames and at most one timer a second; workers are not throttled.
 */
setInterval(() => postMessage(0), 4);
