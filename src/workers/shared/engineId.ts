/** Injected by the build: a digest of the sources (`vite.config.ts`). */
declare const __ENGINE_ID__: string | undefined;

/** Identifies the engine build, which decides whether a checkpoint is readable. '' if unknown, as in development. */
export const ENGINE_ID = typeof __ENGINE_ID__ === 'undefined' ? '' : __ENGINE_ID__;
