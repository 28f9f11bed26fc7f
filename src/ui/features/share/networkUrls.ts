/**
 * Fetches the URLs at which other machines reach this page. The build ships `network-addresses.txt` empty;
 * `etcdscope --host 0.0.0.0` answers it with one URL a line (`src/cli/page/staticServer.ts`).
 */
import { thisCopy } from '../../core/hosting/thisCopy.ts';

/** A server that has stopped answering must not keep the share dialog empty. */
const TIMEOUT_MS = 3_000;

/** Empty if the page's own address is sufficient, or if the server has no other. */
export async function fetchNetworkUrls(): Promise<readonly string[]> {
  if (!thisCopy().mayHaveLocalServer) return [];
  try {
    const response = await fetch('network-addresses.txt', { cache: 'no-store', signal: AbortSignal.timeout(TIMEOUT_MS) });
    return (await response.text()).split('\n').filter((line) => /^http:\/\/[\d.]+:\d+\/\S*$/.test(line));
  } catch {
    return []; // offline
  }
}
