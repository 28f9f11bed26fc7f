// The order in which a machine's addresses are offered to a classroom.
import { expect, test } from 'vitest';
import { networkAddresses } from '../../../src/cli/page/networkAddresses.ts';

const v4 = (address: string, internal = false) => [
  { address, internal, family: 'IPv4' as const, netmask: '', mac: '', cidr: null },
];

test.each([
  ['Linux', { lo: v4('127.0.0.1', true), docker0: v4('172.17.0.1'), wlan0: v4('192.168.1.5') }, ['192.168.1.5', '172.17.0.1']],
  ['macOS', { utun3: v4('100.64.0.2'), en5: v4('169.254.3.4'), en0: v4('10.0.0.7') }, ['10.0.0.7', '169.254.3.4', '100.64.0.2']],
  ['Windows', { 'vEthernet (WSL)': v4('172.20.0.1'), WLAN: v4('172.16.8.9') }, ['172.16.8.9', '172.20.0.1']],
  ['no network', { lo: v4('127.0.0.1', true) }, []],
])('%s: the physical network comes first', (_, interfaces, expected) => {
  expect(networkAddresses(interfaces)).toEqual(expected);
});
