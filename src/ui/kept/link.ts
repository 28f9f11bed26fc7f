/** A link to a page with a run behind it. */

type Place = Pick<Location, 'origin' | 'pathname' | 'hostname'>;

/** @param address as of `toAddress` @param published where everybody finds this page: a link leads there where nobody else reaches this one */
export function linkTo({ origin, pathname, hostname }: Place, address: string, published: string | undefined): string {
  const here = `${origin === 'null' ? 'file://' : origin}${pathname}`;
  return `${isLocal(hostname) ? (published ?? here) : here}#run=${address}`;
}

/** Where everybody finds this page: `vite.config.ts` writes it into the document. Undefined: it was built without. */
export function publishedAt(page: Pick<Document, 'querySelector'>): string | undefined {
  return page.querySelector<HTMLLinkElement>('link[rel="canonical"]')?.href;
}

/** What stands behind `#run=`; undefined: it is no link to a run. */
export function runIn(hash: string): string | undefined {
  return /^#run=(.*)$/s.exec(hash)?.[1];
}

/** Whether no other machine reaches this name. */
export function isLocal(hostname: string): boolean {
  return ['', '[::1]', '[::]', '0.0.0.0'].includes(hostname) || /(^|\.)localhost$/.test(hostname) || /^127\./.test(hostname);
}
