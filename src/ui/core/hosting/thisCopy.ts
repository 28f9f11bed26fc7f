/**
 * The capabilities of this copy of etcdscope. It is the site or the single file, and is opened from a host, from localhost or from
 * disk.
 */

import { SINGLE_FILE } from '../../../workers/index.ts';
import { hostParamsOf, withHostParams } from './hostQuery.ts';

/** Loopback and unspecified addresses, as `URL` normalizes them. `::ffff:7f…` is 127.0.0.0/8 mapped to IPv6. */
const LOCAL_HOSTNAME = /^(\[::1?\]|\[::ffff:7f\w\w:\w+\]|0\.0\.0\.0|127\.[\d.]+|(.*\.)?localhost\.?)$/;

interface CopyFacts {
  readonly location: Pick<Location, 'origin' | 'protocol' | 'hostname' | 'pathname' | 'search'>;
  readonly isSingleFile: boolean;
  /** The URL of the public site, if the build names one. */
  readonly publishedUrl: string | undefined;
}

interface CopyAbilities {
  /**
   * `disk` is any address that is not http or https, and `private` the single file with a query of its host, which may be an access
   * token. Neither address may be in a link or a file.
   */
  readonly place: 'host' | 'localhost' | 'private' | 'disk';
  /** Whether the site's other files, such as the service worker, are beside the page. */
  readonly isSite: boolean;
  /** Whether `etcdscope` may be serving the page, and so may open ports and know the machine's network addresses. */
  readonly mayHaveLocalServer: boolean;
  /** Chromium has Web Locks on disk too, but each window has its own. */
  readonly sharesLocks: boolean;
  /** Where links point, without parameters. Undefined: this copy makes no links. */
  readonly linkUrl: string | undefined;
  /** Whether links open only on this machine. */
  readonly hasLocalLinks: boolean;
  /** A page that has the JSON Schemas beside it. */
  readonly schemaBaseUrl: string | undefined;
}

export function thisCopy(): CopyAbilities {
  return abilitiesOf({ location: window.location, isSingleFile: SINGLE_FILE !== undefined, publishedUrl: linkedUrl('canonical') });
}

export function abilitiesOf({ location, isSingleFile, publishedUrl }: CopyFacts): CopyAbilities {
  const isServed = /^https?:$/.test(location.protocol);
  const isPrivate = isServed && isSingleFile && hostParamsOf(location.search).length > 0;
  const isLocal = isServed && !isPrivate && LOCAL_HOSTNAME.test(location.hostname);
  const ownUrl = isServed && !isPrivate ? location.origin + location.pathname : undefined;
  const isSite = isServed && !isSingleFile;
  function place(): CopyAbilities['place'] {
    if (isPrivate) return 'private';
    if (isLocal) return 'localhost';
    return isServed ? 'host' : 'disk';
  }
  return {
    place: place(),
    isSite,
    mayHaveLocalServer: isSite && isLocal,
    sharesLocks: isServed,
    linkUrl: isLocal ? (publishedUrl ?? ownUrl) : (ownUrl ?? publishedUrl),
    hasLocalLinks: isLocal && publishedUrl === undefined,
    schemaBaseUrl: isSite ? ownUrl : publishedUrl,
  };
}

/** Whether another device, such as a phone, may be able to open the URL. */
export function opensOnOtherDevices(url: string): boolean {
  const { protocol, hostname } = new URL(url);
  return /^https?:$/.test(protocol) && !LOCAL_HOSTNAME.test(hostname);
}

/** The single file's text, or the URL at which the site has it. Undefined: the site was built without it. */
export function singleFileSource(): { readonly html: string } | string | undefined {
  return SINGLE_FILE ?? linkedUrl('alternate');
}

/** The JSON of the assignment, if this copy is a homework file. */
export function embeddedAssignment(): string | undefined {
  return document.querySelector('script#assignment')?.textContent || undefined;
}

function linkedUrl(rel: string): string | undefined {
  return document.querySelector<HTMLLinkElement>(`link[rel="${rel}"]`)?.href;
}

export function documentUrl(path: string): string {
  return thisCopy().isSite ? path : withHostParams(`?file=${path}`, window.location.search);
}
