/** The ports of all members: they come and go with their processes. */
import type { MemberState } from '../../channel/index.ts';
import { type MemberPort, openPort } from './port.ts';
import type { MemberSource } from './source.ts';

/** The highest there is. */
export const LAST_PORT = 65_535;

export interface Ports {
  /** By ordinal - 1, also of members that have yet to join. */
  readonly numbers: readonly number[];
  /** From now on these are the members behind them. Whoever was connected to others is not any more. */
  serve(source: MemberSource): void;
  /** Until then each port is as its member's state has it. */
  settled(): Promise<void>;
  close(): Promise<void>;
}

export function endpointAt(port: number): string {
  return `127.0.0.1:${port}`;
}

/** `first` and those behind it. @param first 0: any */
export function portsFrom(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => (first === 0 || first + i > LAST_PORT ? 0 : first + i));
}

/**
 * Opens a port for each founder.
 *
 * @param wanted by ordinal - 1; any other in the place of one that is 0, taken or left out
 * @param places for members in all
 * @param onTrouble hears of a port that cannot be had any more
 */
export async function openPorts(
  wanted: readonly number[],
  founders: number,
  places: number,
  onTrouble: (message: string) => void,
): Promise<Ports> {
  let source: MemberSource | undefined;
  const open: (MemberPort | undefined)[] = [];
  const numbers: number[] = [];
  /** By ordinal - 1: what has to be done first. */
  const pending: Promise<void>[] = [];
  const openAt = (port: number) => openPort(port, endpointAt, () => source?.connect());
  for (let i = 0; i < founders; i++) {
    const port = await openAt(wanted[i] ?? 0).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' || error.code === 'EACCES') return openAt(0);
      throw error;
    });
    open.push(port);
    numbers.push(port.port);
  }
  // Nobody listens there yet: whether they are free is seen when somebody joins.
  for (let next = Math.max(...numbers) + 1; numbers.length < places; next = (next % LAST_PORT) + 1)
    numbers.push(wanted[numbers.length] ?? next);

  async function settle(i: number, state: MemberState): Promise<void> {
    if (state === 'down') {
      const port = open[i];
      open[i] = undefined;
      await port?.close();
      return;
    }
    try {
      open[i] ??= await openAt(numbers[i] ?? 0);
      open[i]?.hold(state === 'paused');
    } catch (error) {
      onTrouble(`n${i + 1} has no port any more: ${(error as Error).message}`); // a socket throws nothing else
    }
  }

  return {
    numbers,
    serve(members) {
      source = members;
      for (const port of open) port?.drop();
      const set = (i: number, state: MemberState) => {
        pending[i] = (pending[i] ?? Promise.resolve()).then(() => (source === members ? settle(i, state) : undefined));
      };
      const told = new Set<number>();
      members.onMember((ordinal, state) => {
        told.add(ordinal);
        set(ordinal - 1, state);
      });
      for (const i of open.keys()) if (!told.has(i + 1)) set(i, 'down');
    },
    async settled() {
      await Promise.all(pending);
    },
    async close() {
      await Promise.all(pending);
      await Promise.all(open.map((port) => port?.close()));
    },
  };
}
