/** Finds the IP addresses at which other machines on the local network can reach a server that listens on all interfaces. */
import { networkInterfaces } from 'node:os';

const WILDCARDS: readonly string[] = ['0.0.0.0', '::'];

/** Container bridges, virtual machines and VPNs on Linux, macOS and Windows: a classroom is rarely on one of them. */
const VIRTUAL =
  /^(docker|br-|bridge|veth|virbr|lx[cd]br|cni|podman|vmnet|vboxnet|u?tun|tap|wg|zt|tailscale)|vmware|virtualbox|vpn/i;

export function isWildcard(host: string): boolean {
  return WILDCARDS.includes(host);
}

/** IPv4 addresses, the likeliest first: physical interfaces, then self-assigned (169.254) addresses, then virtual interfaces. */
export function networkAddresses(interfaces: ReturnType<typeof networkInterfaces> = networkInterfaces()): readonly string[] {
  return Object.entries(interfaces)
    .flatMap(([name, addresses = []]) =>
      addresses
        .filter(({ internal, family }) => !internal && family === 'IPv4')
        .map(({ address }) => ({ address, rank: VIRTUAL.test(name) ? 2 : address.startsWith('169.254.') ? 1 : 0 })),
    )
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ address }) => address);
}
