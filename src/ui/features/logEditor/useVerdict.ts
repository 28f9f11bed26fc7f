/** The worker's verdict on a figure. */
import { useEffect, useState } from 'react';
import type { Figure } from '../../../figures/index.ts';
import { createRequestClient, type RequestOutcome } from '../../../workers/index.ts';

/** Keystrokes closer together than this start no search. */
const DEBOUNCE_MS = 60;

/**
 * @param figure compared by identity
 * @returns undefined until the outcome for this very figure has arrived
 */
export function useVerdict(figure: Figure | undefined): RequestOutcome<'figure'> | undefined {
  const [client] = useState(() => createRequestClient('figure'));
  const [latest, setLatest] = useState<{ readonly figure: Figure; readonly outcome: RequestOutcome<'figure'> }>();
  useEffect(() => client.stop, [client]);
  useEffect(() => {
    if (figure === undefined) return;
    const timer = setTimeout(() => client.request(figure, { onOutcome: (outcome) => setLatest({ figure, outcome }) }), DEBOUNCE_MS);
    return () => {
      clearTimeout(timer);
      client.cancel();
    };
  }, [client, figure]);
  return latest?.figure === figure ? latest?.outcome : undefined;
}
