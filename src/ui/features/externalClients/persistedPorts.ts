/** Persists the ports opened for external clients, and the speed chosen for them, in sessionStorage to survive a reload. */
import type { ClientBridgeState } from '../../../workers/index.ts';
import { WEB_STORAGE } from '../../persistence/storage.ts';

/** Indexed by member ordinal - 1. Undefined if no ports are open or storage is unavailable. */
export const loadPorts = () => WEB_STORAGE.clientPorts.read() as readonly number[] | undefined; // written by `persistPorts`
export const loadPortSpeed = () => WEB_STORAGE.clientSpeed.read() as ClientBridgeState['speed']; // written by `persistPorts`

/** An undefined value removes its key. */
export function persistPorts(ports: readonly number[] | undefined, speed: ClientBridgeState['speed']): void {
  WEB_STORAGE.clientPorts.write(ports);
  WEB_STORAGE.clientSpeed.write(speed);
}
