/** Finds the servers and child processes that a test file leaves running. */
import { vi } from 'vitest';

const KINDS = ['TCPServerWrap', 'ProcessWrap'];
/** A handle is released shortly after it was closed or killed, so only a failing file waits this long. */
const CLOSE_TIMEOUT_MS = 30_000;

export function openHandles(): readonly string[] {
  return process.getActiveResourcesInfo().filter((kind) => KINDS.includes(kind));
}

/** @param before the {@link openHandles} at the start of the file, for which an earlier file has failed */
export async function expectHandlesClosed(before: readonly string[], timeout = CLOSE_TIMEOUT_MS): Promise<void> {
  await vi.waitFor(() => {
    const open = openHandles();
    if (open.length > before.length) throw new Error(`this file leaves a server or a child process running: ${open.join(', ')}`);
  }, timeout);
}
