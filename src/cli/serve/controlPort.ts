/** The control port: an HTTP server on the loopback interface, protected by a secret key, that executes control lines. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { isKey, newKey } from '../page/originCheck.ts';

/** The JSON response to one control line. */
export type ControlResponse =
  { readonly ok: true; readonly [field: string]: unknown } | { readonly ok: false; readonly error: string };

export interface Control {
  /** Includes the secret key. */
  readonly url: string;
  close(): Promise<void>;
}

const MAX_BODY_LENGTH = 100_000;

/**
 * @param execute runs one control line
 * @param save returns the run so far as a file, or the reason why there is none
 */
export function openControl(execute: (line: string) => Promise<ControlResponse>, save: () => Buffer | string): Promise<Control> {
  const key = `/${newKey()}`;
  const server = createServer((request, response) => {
    route(request, response).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else sendError(response, 500, String(error));
    });
  });
  async function route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const path = request.url?.slice(0, key.length) ?? '';
    const rest = request.url?.slice(key.length);
    if (!isKey(path, key)) sendError(response, 403, 'the key in the URL is missing or wrong');
    else if (request.method === 'POST' && rest === '') await executeLines(request, response, execute);
    else if (request.method === 'GET' && rest === '/run') sendRun(response, save());
    else sendError(response, 404, 'POST control lines, or GET /run for the run so far');
  }
  server.keepAliveTimeout = 0; // a test may keep its connection between faults
  return new Promise((fulfil, reject) => {
    server.once('error', reject);
    server.listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo; // it listens on a port
      fulfil({
        url: `http://127.0.0.1:${port}${key}`,
        close: () =>
          new Promise((closed) => {
            server.close(() => closed());
            server.closeAllConnections();
          }),
      });
    });
  });
}

async function executeLines(
  request: IncomingMessage,
  response: ServerResponse,
  execute: (line: string) => Promise<ControlResponse>,
): Promise<void> {
  let body = '';
  try {
    // An oversized body is read to its end: leaving the loop would close the connection before the response.
    for await (const part of request.setEncoding('utf8')) if (body.length <= MAX_BODY_LENGTH) body += part;
  } catch {
    return; // the client has disconnected
  }
  if (body.length > MAX_BODY_LENGTH) return sendError(response, 413, `at most ${MAX_BODY_LENGTH} characters`);
  const results: ControlResponse[] = [];
  for (const line of body.split('\n')) if (line.trim() !== '') results.push(await execute(line));
  response.writeHead(results.every(({ ok }) => ok) ? 200 : 400, { 'Content-Type': 'application/json' });
  response.end(results.map((result) => `${JSON.stringify(result)}\n`).join(''));
}

function sendRun(response: ServerResponse, run: Buffer | string): void {
  if (typeof run === 'string') sendError(response, 409, run);
  else response.writeHead(200, { 'Content-Type': 'application/json' }).end(run);
}

function sendError(response: ServerResponse, status: number, error: string): void {
  response.writeHead(status, { 'Content-Type': 'application/json' });
  response.end(`${JSON.stringify({ ok: false, error } satisfies ControlResponse)}\n`);
}
