/** Persists the ports opened for external clients, and the speed chosen for them, in sessionStorage to survive a reload. */
import type { ClientBridgeState } from '../../../workers/index.ts';

const PORTS_KEY = 'etcdscope.ports';
const PACE_KEY = 'etcdscope.ports.pace';

/** Indexed by member ordinal - 1. Undefined if no ports are open or storage is unavailable. */
export const loadPorts = () => read<readonly number[]>(PORTS_KEY);
export const loadPortSpeed = () => read<ClientBridgeState['pace']>(PACE_KEY);

/** An undefined value removes its key. */
export function persistPorts(ports: readonly number[] | undefined, pace: ClientBridgeState['pace']): void {
  write(PORTS_KEY, ports);
  write(PACE_KEY, pace);
}

function read<T>(key: string): T | undefined {
  try {
    const stored = sessionStorage.getItem(key);
    return stored === null ? undefined : (JSON.parse(stored) as T); // only this module writes these keys
  } catch {
    return undefined;
  }
}

function write(key: string, value: unknown): void {
  try {
    if (value === undefined) sessionStorage.removeItem(key);
    else sessionStorage.setItem(key, JSON.stringify(value));
  } catch {
    // Storage is unavailable, so the ports will stay closed after a reload.
  }
}
