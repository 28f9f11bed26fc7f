/**
 * Measures how long an autosaved run of MINUTES virtual minutes at 20 puts a second takes to restore. Prints the milliseconds from
 * navigation to ready for five reloads. The run is simulated inline and written to IndexedDB in the autosave's format.
 *
 *     npm run build && tsx scripts/bench/reloadTime.ts [MINUTES]
 */
import { chromium, type Page } from 'playwright';
import { utf8Encode, ZERO_ID } from '../../src/base/index.ts';
import { serve } from '../../src/cli/page/staticServer.ts';
import { freshScenario, type JournalEntry, replayHistory, SECOND } from '../../src/sim/index.ts';
import { createCheckpointWriter } from '../../src/workers/historian/checkpointWriter.ts';
import type { Checkpoint } from '../../src/workers/shared/checkpoint.ts';
import { engineIdOfSources } from '../build/engineId.ts';
import { CHROMIUM_ARGS, obtainChromium } from '../test/findChromium.ts';

const STRIDE = 10 * SECOND;
const PART = 400;
const end = Number(process.argv[2] ?? 60) * 60 * SECOND;

const scenario = { ...freshScenario(5, 1), boot: 'etcd' as const };
const journal = Array.from({ length: (end - 4 * SECOND) / (SECOND / 20) }, (_, i) => putAt(i));
const checkpoint = { ...makeCheckpoint(), engine: engineIdOfSources() };
console.error(`${end / SECOND} virtual seconds, ${journal.length} puts, ${checkpoint.parts.bytes.length} bytes`);

const server = await serve({ root: 'dist' });
const browser = await chromium.launch({ executablePath: obtainChromium().path, args: [...CHROMIUM_ARGS] });
try {
  const page = await browser.newPage();
  await page.addInitScript({ content: 'globalThis.__name = (named) => named' }); // tsx wraps functions in this helper
  await page.goto(server.url);
  await untilReady(page);
  await page.waitForTimeout(2_000); // until the page has autosaved its own run
  await page.goto(`${server.url}run-1.schema.json`); // same origin, but no app that writes to the database
  await writeAutosave(page, checkpoint);
  for (let i = 0; i < 5; i++) {
    const startedAt = performance.now();
    await page.goto(server.url, { waitUntil: 'commit' });
    await untilReady(page);
    const [live, hash] = await page.evaluate(() => [window.etcdscope?.run().live(), window.etcdscope?.run().traceHash()]);
    if (live !== end || hash !== checkpoint.hash) throw new Error(`a different run was restored: ${live} ${hash}`);
    console.log(Math.round(performance.now() - startedAt));
  }
} finally {
  await browser.close();
  await server.close();
}

function putAt(i: number): JournalEntry {
  const key = `key${i % 50}`;
  const value = `value ${i}`;
  const flags = { lease: ZERO_ID, prevKv: false, ignoreValue: false, ignoreLease: false };
  const request = { type: 'put' as const, key: utf8Encode(key), value: utf8Encode(value), ...flags };
  const call = { client: 3 + (i % 4), call: i + 1, endpoints: [1], timeout: 5 * SECOND, requireLeader: false };
  return {
    at: 4 * SECOND + (i * SECOND) / 20,
    order: i,
    action: { type: 'call', ...call, request, text: `put ${key} "${value}"` },
  };
}

function makeCheckpoint(): Checkpoint {
  const { history, checkpointAt } = createCheckpointWriter(scenario);
  let replayedCount = 0;
  for (let until = STRIDE; until <= end; until += STRIDE) {
    const next = journal.findIndex(({ at }) => at >= until);
    const count = next < 0 ? journal.length : next;
    replayHistory(history, journal.slice(replayedCount, count), until);
    replayedCount = count;
  }
  return checkpointAt(end, []);
}

async function untilReady(page: Page): Promise<void> {
  const isReady = () => window.etcdscope?.run().state().phase === 'ready';
  await page.waitForFunction(isReady, undefined, { polling: 20, timeout: 120_000 });
}

/** Overwrites the tab's autosaved run in IndexedDB. */
async function writeAutosave(page: Page, { parts, ...rest }: Checkpoint): Promise<void> {
  const base64 = ({ buffer, byteOffset, byteLength }: Uint8Array | Uint32Array) =>
    Buffer.from(buffer as ArrayBuffer, byteOffset, byteLength).toString('base64'); // never shared memory
  const encodedParts = { ...parts, bytes: base64(parts.bytes), ends: base64(parts.ends) };
  await page.evaluate(
    async ({ scenario, journal, rest, sent, live, part }) => {
      const bytesOf = (text: string) => Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
      const done = <T>(request: IDBRequest<T>) =>
        new Promise<T>((resolve) => request.addEventListener('success', () => resolve(request.result)));
      const db = await done(indexedDB.open('etcdscope'));
      const transaction = db.transaction([...db.objectStoreNames], 'readwrite');
      const store = (name: string) => transaction.objectStore(name);
      const [place] = await done(store('places').getAll());
      const { tab } = place;
      const examples = { exampleCalls: 0, planned: [] };
      const savedSession = {
        live,
        playhead: live,
        undone: [],
        examples,
        sessions: undefined,
        isPlaying: false,
        savedAt: Date.now(),
      };
      store('places').put({ ...place, ...savedSession });
      store('scenarios').put(scenario, tab);
      store('journals').delete(IDBKeyRange.bound([tab], [tab, []]));
      for (let i = 0; i < journal.length; i += part) store('journals').put(journal.slice(i, i + part), [tab, i]);
      const decodedParts = { ...sent, bytes: bytesOf(sent.bytes), ends: new Uint32Array(bytesOf(sent.ends).buffer) };
      store('checkpoints').put({ ...rest, parts: decodedParts }, tab);
      await new Promise((resolve) => transaction.addEventListener('complete', resolve));
      db.close();
    },
    { scenario, journal, rest, sent: encodedParts, live: end, part: PART },
  );
}
