/** Parses URLs as curl does. */
import { type Bytes, fail, ok, type Result } from '../../../base/index.ts';
import type { ExitCode } from '../../program/effects.ts';
import type { Hint } from '../../program/hints.ts';

export interface Url {
  readonly scheme: string;
  readonly host: Bytes;
  readonly port: number;
  /** With the query, without the fragment. */
  readonly target: Bytes;
}

export function parseCurlUrl(text: Bytes, keepsPath: boolean): Result<Url, CurlError> {
  const bad: CurlError = { code: 3, text: 'URL using bad/illegal format or missing URL' };
  const found =
    /^(?:([A-Za-z][A-Za-z0-9+.-]*):\/\/)?(?:[^/?#@]*@)?(\[[\da-fA-F:]+\]|[^/?#:@\s[\]]+)(?::([0-9]*))?([/?][^#\s]*)?(?:#.*)?$/.exec(
      text,
    );
  // Reject a scheme without a host, which would otherwise parse as a host name.
  if (found === null || (found[1] === undefined && /^[^/?#]*:\/\//.test(text))) return fail(bad);
  const [, typedScheme = 'http', host = '', typedPort = '', typedTarget = '/'] = found;
  const scheme = typedScheme.toLowerCase();
  if (scheme !== 'http' && scheme !== 'https')
    return fail({ code: 1, text: `Protocol "${scheme}" not supported or disabled in libcurl` });
  const port = typedPort === '' ? (scheme === 'https' ? 443 : 80) : Number(typedPort);
  if (port > 65535) return fail(bad);
  const whole = typedTarget.startsWith('/') ? typedTarget : `/${typedTarget}`;
  const at = whole.indexOf('?');
  const path = at < 0 ? whole : whole.slice(0, at);
  return ok({ scheme, host, port, target: (keepsPath ? path : withoutDots(path)) + (at < 0 ? '' : whole.slice(at)) });
}

/** Removes dot segments (RFC 3986 5.2.4). */
function withoutDots(path: Bytes): Bytes {
  const parts: Bytes[] = [];
  const all = path.split('/').slice(1);
  for (const [i, part] of all.entries()) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
    if ((part === '..' || part === '.') && i === all.length - 1) parts.push('');
  }
  return `/${parts.join('/')}`;
}

/** A curl error message and its exit code. */
export interface CurlError {
  readonly code: ExitCode;
  readonly text: Bytes;
  readonly hint?: Hint | undefined;
}
