/** The same words over HTTP, on the loopback interface and behind a key: lines come in, an answer for each goes out. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { isKey, newKey } from '../page/guard.ts';

/** What an order came to, as JSON. */
export type Answer = { readonly ok: true; readonly [field: string]: unknown } | { readonly ok: false; readonly error: string };

export interface Control {
  /** With its key. */
  readonly url: string;
  close(): Promise<void>;
}

const MOST_BODY = 100_000;

/** @param obey carries one line out @param save the run so far, as a file; a text says why there is none */
export function openControl(obey: (line: string) => Promise<Answer>, save: () => Buffer | string): Promise<Control> {
  const key = `/${newKey()}`;
  const server = createServer((request, response) => {
    route(request, response).catch((error: unknown) => {
      if (response.headersSent) response.destroy();
      else refuse(response, 500, String(error));
    });
  });
  async function route(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [path = '', rest] = [request.url?.slice(0, key.length), request.url?.slice(key.length)];
    if (!isKey(path, key)) refuse(response, 403, 'the address has no key, or another');
    else if (request.method === 'POST' && rest === '') await carryOut(request, response, obey);
    else if (request.method === 'GET' && rest === '/run') sendRun(response, save());
    else refuse(response, 404, 'POST takes lines; GET /run has the run so far');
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

async function carryOut(
  request: IncomingMessage,
  response: ServerResponse,
  obey: (line: string) => Promise<Answer>,
): Promise<void> {
  let body = '';
  try {
    // An oversized body is read to its end: leaving the loop would close the connection before the response.
    for await (const part of request.setEncoding('utf8')) if (body.length <= MOST_BODY) body += part;
  } catch {
    return; // whoever asked has gone
  }
  if (body.length > MOST_BODY) return refuse(response, 413, `at most ${MOST_BODY} characters`);
  const answers: Answer[] = [];
  for (const line of body.split('\n')) if (line.trim() !== '') answers.push(await obey(line));
  response.writeHead(answers.every(({ ok }) => ok) ? 200 : 400, { 'Content-Type': 'application/json' });
  response.end(answers.map((answer) => `${JSON.stringify(answer)}\n`).join(''));
}

function sendRun(response: ServerResponse, run: Buffer | string): void {
  if (typeof run === 'string') refuse(response, 409, run);
  else response.writeHead(200, { 'Content-Type': 'application/json' }).end(run);
}

function refuse(response: ServerResponse, status: number, error: string): void {
  response.writeHead(status, { 'Content-Type': 'application/json' });
  response.end(`${JSON.stringify({ ok: false, error } satisfies Answer)}\n`);
}
