/**
 * Runs before every test file. A worker's files share its modules and globals, so this cleans up after each test and
 * each file. It also seeds fast-check, so that a property that fails once fails again; PROPERTY_SEED draws other cases.
 */
import { setImmediate as nextTurn } from 'node:timers/promises';
import * as fc from 'fast-check';
import { afterAll, beforeEach, vi } from 'vitest';
import { UNSTORED_CHANGES } from '../src/ui/persistence/storedRecord.ts';
import { settleBackgroundWork } from './cleanup/backgroundWork.ts';
import { cancelCallbacks, cancelFramesAndListeners } from './cleanup/callbacks.ts';
import { resetDocument } from './cleanup/document.ts';
import { expectHandlesClosed, openHandles } from './cleanup/handles.ts';
import { PROPERTY_SEED, scaled } from './scale.ts';

fc.configureGlobal({ seed: PROPERTY_SEED, numRuns: scaled(100) });

// happy-dom's animations throw when they end: `onfinish` gets no `this`, and cancelling one is an unhandled rejection. Whether one
// ends during a test depends on the machine's speed. Without `animate`, framer-motion animates in JavaScript.
if ('document' in globalThis) Reflect.deleteProperty(Element.prototype, 'animate');

const handlesBefore = openHandles();

// Unlike `afterEach`, this runs after the test's own `onTestFinished` callbacks, which may need the stubs.
beforeEach(({ onTestFinished }) => {
  onTestFinished(() => {
    vi.restoreAllMocks().useRealTimers().unstubAllGlobals().unstubAllEnvs();
    cancelFramesAndListeners();
    for (const changes of UNSTORED_CHANGES) changes.clear();
  });
});

afterAll(async () => {
  await settleBackgroundWork();
  await cancelCallbacks();
  resetDocument();
  // Vitest's loader reports each import through a message port. If a file never yields to the event loop, the reports can arrive
  // while its worker shuts down, which fails the run. The second turn follows a complete poll phase.
  await nextTurn();
  await nextTurn();
  await expectHandlesClosed(handlesBefore);
}, 120_000);
