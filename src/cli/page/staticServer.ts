/** The HTTP server for the built page: static files, and a channel to each page opened on this machine. */
import type { Stats } from 'node:fs';
import { createServer, type RequestListener, type ServerResponse } from 'node:http';
import { extname, join, resolve, sep } from 'node:path';
import { statsOf } from '../shared/statsOf.ts';
import { type Channels, type OnPage, openChannels } from './channelServer.ts';
import { isWildcard, networkAddresses } from './networkAddresses.ts';
import { createRepresentationCache, type Representation } from './representations.ts';

export interface ServeOptions {
  /** Folder whose files are served. */
  readonly root: string;
  /** 0 lets the system pick one. */
  readonly port?: number;
  /** The address to listen on; omitted: loopback only. */
  readonly host?: string;
  /** Path under which the files appear; starts and ends with a slash. */
  readonly base?: string;
  /** Offers services to a page that has connected. Omitted: there is no channel. */
  readonly onPage?: OnPage;
}

export interface StaticServer {
  /** The page's URL, with a trailing slash. */
  readonly url: string;
  readonly port: number;
  /** The page's URLs for other machines, as of now; empty unless it listens on all interfaces. */
  readonly networkUrls: () => readonly string[];
  readonly close: () => Promise<void>;
}

export const LOOPBACK = '127.0.0.1';

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.ico': 'image/x-icon',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
  '.map': 'application/json; charset=utf-8',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

/** Starts a server. Rejects if it cannot listen on the port. */
export function serve({ root, port = 0, host = LOOPBACK, base = '/', onPage }: ServeOptions): Promise<StaticServer> {
  const serveStatic = staticHandler(resolve(root), base);
  let channels: Channels | undefined;
  let bound = port;
  const networkUrls = () => (isWildcard(host) ? networkAddresses() : []).map((address) => `http://${address}:${bound}${base}`);
  const server = createServer((request, response) => {
    // The share dialog in the teacher's own tab asks for this (`src/ui/features/share/networkUrls.ts`).
    if (request.url === `${base}network-addresses.txt`) sendText(response, 200, networkUrls().join('\n'));
    else if (channels?.handleKeyRequest(request, response) !== true) serveStatic(request, response);
  });
  if (onPage !== undefined) channels = openChannels(server, base, onPage);
  return new Promise((fulfil, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      const address = server.address();
      bound = typeof address === 'object' && address !== null ? address.port : port;
      fulfil({
        url: `http://${host.includes(':') ? `[${host}]` : host}:${bound}${base}`,
        port: bound,
        networkUrls,
        close: () =>
          new Promise((closed) => {
            server.close(() => closed());
            server.closeAllConnections();
            channels?.close();
          }),
      });
    });
  });
}

/** Like {@link serve}, but falls back to a free port if this one is unavailable. */
export async function serveWithFallbackPort(port: number, options: Omit<ServeOptions, 'port'>): Promise<StaticServer> {
  try {
    return await serve({ ...options, port });
  } catch (error) {
    // Windows reserves whole port ranges, and reports EACCES for them.
    const { code = '' } = error as NodeJS.ErrnoException;
    if (code !== 'EADDRINUSE' && code !== 'EACCES') throw error;
    return serve({ ...options, port: 0 });
  }
}

function staticHandler(folder: string, base: string): RequestListener {
  const selectRepresentation = createRepresentationCache();
  return (request, response) => {
    const path = (request.url ?? '/').replace(/[?#].*$/, '');
    const found = path.startsWith(base) ? fileAt(folder, path.slice(base.length)) : undefined;
    const selected = found && selectRepresentation(found.file, found.stats, String(request.headers['accept-encoding']));
    if (request.method !== 'GET' && request.method !== 'HEAD')
      sendText(response, 405, 'Method not allowed', { Allow: 'GET, HEAD' });
    // Without the trailing slash, the page's relative URLs would resolve to the parent path.
    else if (`${path}/` === base) sendText(response, 308, 'Moved', { Location: base });
    else if (found === undefined || selected === undefined) sendText(response, 404, 'Not found');
    else send(folder, found.file, selected, response);
  };
}

function send(folder: string, file: string, { encoding, body, etag }: Representation, response: ServerResponse): void {
  const cacheHeaders = {
    // File names under assets/ contain a content hash.
    'Cache-Control': file.startsWith(join(folder, 'assets') + sep) ? 'public, max-age=31536000, immutable' : 'no-cache',
    ETag: etag,
    Vary: 'Accept-Encoding',
  };
  if (response.req.headers['if-none-match']?.includes(etag)) response.writeHead(304, cacheHeaders).end();
  else
    response
      .writeHead(200, {
        ...cacheHeaders,
        'Content-Type': TYPES[extname(file)] ?? 'application/octet-stream',
        'Content-Length': body.length,
        ...(encoding !== 'identity' && { 'Content-Encoding': encoding }),
        'X-Content-Type-Options': 'nosniff',
      })
      .end(body); // Node omits the body for HEAD
}

interface Found {
  readonly file: string;
  readonly stats: Stats;
}

/** Resolves a URL path to a file inside the folder; undefined if there is none, or it is hidden. */
function fileAt(folder: string, encoded: string): Found | undefined {
  let path: string;
  try {
    path = decodeURIComponent(encoded);
  } catch {
    return undefined; // a stray % names no file
  }
  const parts = path.split(/[/\\]/);
  if (path.includes('\0') || parts.some((part) => part.startsWith('.'))) return undefined;
  const file = resolve(folder, parts.filter((part) => part !== '').join(sep));
  if (file !== folder && !file.startsWith(folder + sep)) return undefined;
  const found = statsOf(file)?.isDirectory() ? join(file, 'index.html') : file;
  const stats = statsOf(found);
  return stats?.isFile() ? { file: found, stats } : undefined;
}

function sendText(response: ServerResponse, status: number, text: string, headers: Readonly<Record<string, string>> = {}): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8', 'X-Content-Type-Options': 'nosniff', ...headers });
  response.end(`${text}\n`);
}
