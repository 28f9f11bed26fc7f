/** Opens, pauses and closes the ports of all members to follow their process states. */
import { memberName } from '../../base/index.ts';
import type { TabMemberState } from '../../channel/index.ts';
import { type MemberPort, openPort } from './memberPort.ts';
import type { MemberSource } from './memberSource.ts';

export const MAX_PORT = 65_535;

export interface Ports {
  /** By ordinal - 1, including the ports reserved for future members. */
  readonly numbers: readonly number[];
  /** Routes the ports to a cluster, and drops the connections to the previous one. */
  serve(source: MemberSource): void;
  /** Resolves once every port reflects its member's state. */
  settled(): Promise<void>;
  close(): Promise<void>;
}

export function endpointAt(port: number): string {
  return `127.0.0.1:${port}`;
}

/** `count` consecutive ports from `first`. @param first 0: any free ports */
export function portsFrom(first: number, count: number): readonly number[] {
  return Array.from({ length: count }, (_, i) => (first === 0 || first + i > MAX_PORT ? 0 : first + i));
}

/**
 * Opens a port for each initial member.
 *
 * @param wanted by ordinal - 1; a free port replaces one that is 0, taken or missing
 * @param slots the maximum number of members
 * @param onError called if a member's port cannot be reopened
 */
export async function openPorts(
  wanted: readonly number[],
  initialCount: number,
  slots: number,
  onError: (message: string) => void,
): Promise<Ports> {
  let source: MemberSource | undefined;
  const open: (MemberPort | undefined)[] = [];
  const numbers: number[] = [];
  /** By ordinal - 1: the tail of each port's queue of state changes. */
  const pending: Promise<void>[] = [];
  const openAt = (port: number) => openPort(port, endpointAt, () => source?.connect());
  for (let i = 0; i < initialCount; i++) {
    const port = await openAt(wanted[i] ?? 0).catch((error: NodeJS.ErrnoException) => {
      if (error.code === 'EADDRINUSE' || error.code === 'EACCES') return openAt(0);
      throw error;
    });
    open.push(port);
    numbers.push(port.port);
  }
  // These are not opened yet: whether they are free shows when a member joins.
  for (let next = Math.max(...numbers) + 1; numbers.length < slots; next = (next % MAX_PORT) + 1)
    numbers.push(wanted[numbers.length] ?? next);

  async function settle(i: number, state: TabMemberState): Promise<void> {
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
      onError(`${memberName(i + 1)} cannot reopen its port: ${(error as Error).message}`); // a socket throws nothing else
    }
  }

  return {
    numbers,
    serve(members) {
      source = members;
      for (const port of open) port?.drop();
      const set = (i: number, state: TabMemberState) => {
        pending[i] = (pending[i] ?? Promise.resolve()).then(() => (source === members ? settle(i, state) : undefined));
      };
      const reported = new Set<number>();
      members.onMember((ordinal, state) => {
        reported.add(ordinal);
        set(ordinal - 1, state);
      });
      for (const i of open.keys()) if (!reported.has(i + 1)) set(i, 'down');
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
