// The static file server: existing files, missing files, and paths outside its root. Uses raw requests, as `fetch` normalizes
// paths.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { type IncomingHttpHeaders, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync, gzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type StaticServer, serve, serveWithFallbackPort } from '../../../src/cli/page/staticServer.ts';
import { scaled } from '../../scale.ts';

let folder: string;
let server: StaticServer;
let subPathServer: StaticServer;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'etcdscope-serve-'));
  mkdirSync(join(folder, 'dist/assets'), { recursive: true });
  mkdirSync(join(folder, 'dist/.vite'));
  mkdirSync(join(folder, 'dist-secret'));
  writeFileSync(join(folder, 'secret.txt'), 'secret');
  writeFileSync(join(folder, 'dist-secret/secret.txt'), 'secret');
  writeFileSync(join(folder, 'dist/.vite/manifest.json'), '{}');
  writeFileSync(join(folder, 'dist/index.html'), '<title>page</title>');
  writeFileSync(join(folder, 'dist/icon.svg'), '<svg/>');
  writeFileSync(join(folder, 'dist/assets/a b-1.js'), 'let x;');
  writeFileSync(join(folder, 'dist/assets/style-1.css'), 'p{}');
  symlinkSync(join(folder, 'dist/loop'), join(folder, 'dist/loop'), 'junction');
  server = await serve({ root: join(folder, 'dist') });
  subPathServer = await serve({ root: join(folder, 'dist'), base: '/some/where/' });
});

afterAll(async () => {
  await Promise.all([server.close(), subPathServer.close()]);
  rmSync(folder, { recursive: true });
});

interface Reply {
  readonly status: number | undefined;
  readonly headers: IncomingHttpHeaders;
  readonly body: string;
}

function send(to: StaticServer, path: string, method = 'GET', headers = {}): Promise<Reply> {
  return new Promise((fulfil, reject) => {
    const sent = request({ host: '127.0.0.1', port: new URL(to.url).port, path, method, headers }, (response) => {
      let body = '';
      response.setEncoding('utf8').on('data', (text: string) => {
        body += text;
      });
      response.on('end', () => fulfil({ status: response.statusCode, headers: response.headers, body }));
    });
    sent.on('error', reject).end();
  });
}

describe('compressed copies and validators', () => {
  const text = 'let a;'.repeat(100);
  const copies = { gzip: gzipSync(text), br: brotliCompressSync(text) };
  const write = (name: string) => {
    writeFileSync(join(folder, 'dist', name), text);
    writeFileSync(join(folder, 'dist', `${name}.gz`), copies.gzip);
    writeFileSync(join(folder, 'dist', `${name}.br`), copies.br);
  };

  it.each([
    ['gzip, deflate', 'gzip'],
    ['gzip, deflate, br, zstd', 'br'],
    ['br;q=0, GZIP ; q=0.5', 'gzip'],
    ['gzip;q=0.0', undefined],
    ['', undefined],
  ] as const)('Accept-Encoding "%s" gets %s', async (accepted, encoding) => {
    write('both.js');
    expect((await send(server, '/both.js', 'GET', { 'Accept-Encoding': accepted })).headers).toMatchObject({
      ...(encoding && { 'content-encoding': encoding }),
      'content-length': String((encoding ? copies[encoding] : text).length),
      'content-type': 'text/javascript; charset=utf-8',
      vary: 'Accept-Encoding',
    });
  });

  it('answers 304 until the file is edited, and then ignores its stale copies', async () => {
    write('edited.js');
    const { etag } = (await send(server, '/edited.js', 'GET', { 'Accept-Encoding': 'gzip' })).headers;
    const revalidate = (accepted: string) =>
      send(server, '/edited.js', 'GET', { 'Accept-Encoding': accepted, 'If-None-Match': `"other", W/${etag}` });
    expect(await revalidate('gzip')).toMatchObject({ status: 304, body: '', headers: { etag, vary: 'Accept-Encoding' } });
    expect(await revalidate('')).toMatchObject({ status: 200, body: text });
    writeFileSync(join(folder, 'dist/edited.js'), 'let b;');
    expect(await revalidate('gzip')).toMatchObject({ status: 200, body: 'let b;' });
  });
});

describe('existing files', () => {
  it('are served on the loopback interface, at a port that the system picks', () => {
    expect(server.url).toMatch(/^http:\/\/127\.0\.0\.1:[1-9]\d+\/$/);
    expect(new URL(server.url).port).not.toBe(new URL(subPathServer.url).port);
  });

  it('are served at the requested port, or at another if it is taken', async () => {
    const root = join(folder, 'dist');
    const first = await serveWithFallbackPort(0, { root });
    const second = await serveWithFallbackPort(first.port, { root });
    expect(second.port).not.toBe(first.port);
    expect((await send(second, '/')).status).toBe(200);
    await Promise.all([first.close(), second.close()]);
    const again = await serveWithFallbackPort(first.port, { root });
    await again.close();
    expect(again.url).toBe(first.url);
  });

  it.each([
    ['/', '<title>page</title>', 'text/html; charset=utf-8'],
    ['/index.html?seed=1', '<title>page</title>', 'text/html; charset=utf-8'],
    ['/icon.svg', '<svg/>', 'image/svg+xml'],
    ['/assets/a%20b-1.js', 'let x;', 'text/javascript; charset=utf-8'],
    ['/assets/style-1.css', 'p{}', 'text/css; charset=utf-8'],
  ])('%s is sent with its type', async (path, body, type) => {
    const answer = await send(server, path);
    expect(answer).toMatchObject({ status: 200, body });
    expect(answer.headers).toMatchObject({
      'content-type': type,
      'x-content-type-options': 'nosniff',
      'content-length': `${body.length}`,
    });
  });

  it('are cached forever if their name has a hash, and revalidated otherwise', async () => {
    expect((await send(server, '/assets/style-1.css')).headers['cache-control']).toContain('immutable');
    expect((await send(server, '/')).headers['cache-control']).toBe('no-cache');
  });

  it('answer HEAD without a body, and refuse POST', async () => {
    expect(await send(server, '/icon.svg', 'HEAD')).toMatchObject({ status: 200, body: '', headers: { 'content-length': '6' } });
    expect(await send(server, '/icon.svg', 'POST')).toMatchObject({ status: 405, headers: { allow: 'GET, HEAD' } });
  });
});

describe('missing files', () => {
  it.each([
    '/missing.js',
    '/assets',
    '/assets/',
    '/../secret.txt',
    '/assets/../../secret.txt',
    '/%2e%2e/secret.txt',
    '/..%2fsecret.txt',
    '/..%5csecret.txt',
    '/../dist-secret/secret.txt',
    '//etc/passwd',
    '/%00',
    '/%',
    '/.vite/manifest.json',
    '/index.html/assets/x.js',
    '/icon.svg/x',
    '/assets/style-1.css/a/b/',
    '/loop',
    `/${'a'.repeat(300)}`,
    `/assets/${'%E4%B8%AD'.repeat(100)}.js`,
    '/ab'.repeat(3_000),
  ])('%s', async (path) => {
    expect(await send(server, path)).toMatchObject({ status: 404, body: 'Not found\n' });
  });

  it('answers random paths with 404 or a file of the page', { tags: 'long' }, async () => {
    const names = [
      '/',
      '/',
      '\\',
      '.',
      '..',
      '%',
      '%00',
      '%2f',
      '%ff',
      '?',
      '#',
      ':',
      'assets',
      'index.html',
      'loop',
      'secret.txt',
    ];
    const paths = fc.array(fc.constantFrom(...names, 'a'.repeat(260)), { maxLength: 8 }).map((parts) => `/${parts.join('')}`);
    const isAnswered = async (path: string) => {
      expect(['Not found\n', '<title>page</title>']).toContain((await send(server, path)).body);
    };
    await fc.assert(fc.property(paths, isAnswered), { numRuns: scaled(200) });
  });
});

describe('below a sub-path', () => {
  it('serves the page there and nowhere else', async () => {
    expect(subPathServer.url).toMatch(/^http:\/\/127\.0\.0\.1:\d+\/some\/where\/$/);
    expect(await send(subPathServer, '/some/where/')).toMatchObject({ status: 200, body: '<title>page</title>' });
    expect(await send(subPathServer, '/some/where/icon.svg')).toMatchObject({ status: 200, body: '<svg/>' });
    expect(await send(subPathServer, '/icon.svg')).toMatchObject({ status: 404 });
    expect(await send(subPathServer, '/some/whereicon.svg')).toMatchObject({ status: 404 });
    expect(await send(subPathServer, '/some/where/../../icon.svg')).toMatchObject({ status: 404 });
    expect(await send(subPathServer, '/some/where')).toMatchObject({ status: 308, headers: { location: '/some/where/' } });
  });
});

it('rejects if the port is taken', async () => {
  await expect(serve({ root: folder, port: Number(new URL(server.url).port) })).rejects.toThrow('EADDRINUSE');
});
