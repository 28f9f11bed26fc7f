/** Runs before every test file: seeds fast-check, so that a property that fails once fails again. PROPERTY_SEED draws other cases. */
import fc from 'fast-check';
import { afterAll } from 'vitest';
import { settleBackgroundWork } from './backgroundWork.ts';

fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });

// Vitest's loader reports each import through a message port. If a file never yields to the event loop, the reports can arrive
// while its worker shuts down, which fails the run. The second turn follows a complete poll phase.
const realSetImmediate = setImmediate;
afterAll(async () => {
  await settleBackgroundWork();
  await new Promise<void>((resolve) => realSetImmediate(() => realSetImmediate(resolve)));
}, 120_000);
