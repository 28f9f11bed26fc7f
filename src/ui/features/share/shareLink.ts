/**
 * Builds a compact share link, without hidden passwords. State digests are added only if they do not push its QR code past a size
 * limit.
 */
import type { loadRunFormat, SavedRun } from '../../../workers/index.ts';
import { trimForLink } from '../../persistence/importExport/exportRun.ts';

/** The longest link whose QR code can be scanned from the back of a classroom. Longer links need smaller modules. */
export const MAX_PROJECTED_QR_LENGTH = 600;
/** Capacity in bytes of the largest QR code, at the lowest error correction level. */
export const MAX_QR_LENGTH = 2953;

type Format = Awaited<ReturnType<typeof loadRunFormat>>;

/**
 * @param linkTo turns an encoded run into a URL
 * @returns undefined if the run is too large for a link
 */
export function buildShareLink(
  { encodeRunLink, replaceHiddenPasswords }: Pick<Format, 'encodeRunLink' | 'replaceHiddenPasswords'>,
  original: SavedRun,
  linkTo: (address: string) => string,
) {
  const shared = replaceHiddenPasswords(original).run;
  const linkOf = (run: SavedRun) => {
    const address = encodeRunLink(run);
    return address.ok ? linkTo(address.value) : undefined;
  };
  const short = { ...trimForLink(shared), digests: [] };
  // Drop the console scrollback if the link would otherwise be too long for a QR code, or for a link at all.
  const links = [short, withoutScrollback(short)].map((run) => ({ run, link: linkOf(run) }));
  const { run, link: plain } =
    links.find(({ link }) => link !== undefined && link.length <= MAX_QR_LENGTH) ??
    links.find(({ link }) => link !== undefined) ??
    {};
  if (run === undefined || plain === undefined) return undefined;
  const maxLength = [MAX_PROJECTED_QR_LENGTH, MAX_QR_LENGTH].find((limit) => plain.length <= limit) ?? 0;
  for (const digests of [shared.digests, shared.digests.slice(-1)]) {
    const link = linkOf({ ...run, digests });
    if (link !== undefined && link.length <= maxLength) return link;
  }
  return plain;
}

function withoutScrollback({ consoles, ...run }: SavedRun): SavedRun {
  return { ...run, consoles: { ...consoles, tabs: consoles.tabs.map((tab) => ({ ...tab, lines: [] })) } };
}
