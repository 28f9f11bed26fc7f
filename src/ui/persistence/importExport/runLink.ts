/** Builds and parses `#run=` links. */

type PageLocation = Pick<Location, 'origin' | 'pathname' | 'hostname'>;

/** The page's URL without parameters. @param published its public URL, used instead of a localhost URL */
export function pageUrl({ origin, pathname, hostname }: PageLocation, published: string | undefined): string {
  const here = `${origin === 'null' ? 'file://' : origin}${pathname}`;
  return isLocalHost(hostname) ? (published ?? here) : here;
}

/** @param address from `encodeRunLink` @param unsafe the run's switches, which the link names only for its readers */
export function runLinkUrl(
  location: PageLocation,
  address: string,
  published: string | undefined,
  unsafe: readonly string[] = [],
): string {
  const query = unsafe.length === 0 ? '' : `?unsafe=${unsafe.join(',')}`;
  return `${pageUrl(location, published)}${query}#run=${address}`;
}

/** The page's public URL, which `vite.config.ts` writes into the document. Undefined: the build has none. */
export function canonicalUrl(page: Pick<Document, 'querySelector'>): string | undefined {
  return page.querySelector<HTMLLinkElement>('link[rel="canonical"]')?.href;
}

/** The value of `#run=`, if the hash has one. */
export function runParamOf(hash: string): string | undefined {
  return /^#run=(.*)$/s.exec(hash)?.[1];
}

/** Whether the hash holds an assignment or a submission. */
export function isDocumentLink(hash: string): boolean {
  return /^#(?:assignment|submission)=/.test(hash);
}

/** Whether the host name is unreachable from other machines. */
export function isLocalHost(hostname: string): boolean {
  return ['', '[::1]', '[::]', '0.0.0.0'].includes(hostname) || /(^|\.)localhost$/.test(hostname) || /^127\./.test(hostname);
}
