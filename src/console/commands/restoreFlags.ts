/** etcdutl's checks of the flags that describe a restored cluster (`VerifyBootstrap` in etcd-io/etcd:server/config/config.go). */
import type { Bytes } from '../../base/index.ts';
import { peersOf } from '../../view/index.ts';
import { goQuote } from '../parse/goText.ts';
import { validateUrl } from './member.ts';

/** The error if the member's peer URLs are not its entries of `--initial-cluster`, or if a URL is invalid or listed twice. */
export function checkPeerUrls(name: Bytes, cluster: Bytes, peerUrls: Bytes): Bytes | undefined {
  const peers = peersOf(cluster);
  const listed = peers.filter((peer) => peer.name === name).map(({ url }) => url);
  const advertised = peerUrls.split(',').sort();
  const [invalid] = [...advertised, ...peers.map(({ url }) => url)].flatMap((url) => validateUrl(url) ?? []);
  if (invalid !== undefined) return invalid;
  const entries = (urls: readonly Bytes[]) => urls.map((url) => `${name}=${url}`).join(',');
  const missing = listed.filter((url) => !advertised.includes(url));
  const extra = advertised.filter((url) => !listed.includes(url));
  if (missing.length > 0) {
    const cause =
      listed.length === advertised.length
        ? `resolved urls: ${goQuote(extra[0] ?? '')} != ${goQuote(missing[0] ?? '')}`
        : [advertised, listed].map((urls) => `len([${urls.map((url) => goQuote(url)).join(' ')}])`).join(' != ');
    return `--initial-cluster has ${entries(missing)} but missing from --initial-advertise-peer-urls=${advertised.join(',')} (${cause})`;
  }
  // etcd prints the advertised URLs in place of the cluster's.
  if (extra.length > 0)
    return `--initial-advertise-peer-urls has ${extra.join(',')} but missing from --initial-cluster=${entries(advertised)}`;
  if (new Set(peers.map(({ url }) => url)).size === peers.length) return undefined;
  return `initial cluster ${peers.map((peer) => `${peer.name}=${peer.url}`).join(',')} has duplicate url`;
}
