/** Persists the ports opened for external clients, and the speed chosen for them, in sessionStorage to survive a reload. */
import { arrayOf, integer } from '../../persistence/parsers.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';

/** Indexed by member ordinal - 1. Missing if no ports are open. */
export const storedPorts = WEB_STORAGE.clientPorts.open(arrayOf(integer));
export const storedSpeed = WEB_STORAGE.clientSpeed.open((json) =>
  json === 'auto' || (typeof json === 'number' && json > 0) ? json : undefined,
);
