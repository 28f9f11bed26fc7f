/** Builds a compact share link. State digests are added only if they do not push its QR code past a size limit. */
import type { KeptRun, loadRunFormat } from '../../../workers/index.ts';
import { shortened } from '../../persistence/importExport/exportRun.ts';

/** The longest link whose QR code can be scanned from the back of a classroom. Longer links need smaller modules. */
export const MOST_FROM_AFAR = 600;
/** Capacity in bytes of the largest QR code, at the lowest error correction level. */
export const MOST_CODED = 2953;

type Format = Awaited<ReturnType<typeof loadRunFormat>>;

/** @param linkTo turns an encoded run into a URL @returns undefined if the run is too large for a link */
export function shortLink({ toAddress }: Pick<Format, 'toAddress'>, shared: KeptRun, linkTo: (address: string) => string) {
  const linkOf = (run: KeptRun) => {
    const address = toAddress(run);
    return address.ok ? linkTo(address.value) : undefined;
  };
  const short = { ...shortened(shared), digests: [] };
  // Drop the console scrollback if the link would otherwise be too long for a QR code, or for a link at all.
  const links = [short, withoutScrollback(short)].map((run) => ({ run, link: linkOf(run) }));
  const { run, link: plain } =
    links.find(({ link }) => link !== undefined && link.length <= MOST_CODED) ?? links.find(({ link }) => link !== undefined) ?? {};
  if (run === undefined || plain === undefined) return undefined;
  const maxLength = [MOST_FROM_AFAR, MOST_CODED].find((limit) => plain.length <= limit) ?? 0;
  for (const digests of [shared.digests, shared.digests.slice(-1)]) {
    const link = linkOf({ ...run, digests });
    if (link !== undefined && link.length <= maxLength) return link;
  }
  return plain;
}

function withoutScrollback({ consoles, ...run }: KeptRun): KeptRun {
  return { ...run, consoles: { ...consoles, tabs: consoles.tabs.map((tab) => ({ ...tab, lines: [] })) } };
}
