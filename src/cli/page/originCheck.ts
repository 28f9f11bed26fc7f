/** Access checks for the channel and the control port: same origin on the loopback interface, and secret keys. */
import { randomBytes, timingSafeEqual } from 'node:crypto';
import type { IncomingMessage } from 'node:http';

/** Loopback host names. A DNS name that merely resolves to this machine does not match. */
const LOOPBACK_HOST = /^(localhost|127(\.\d+){3}|\[::1\])(:\d+)?$/;
const LOOPBACK_ADDRESS = /^(::1|(::ffff:)?127(\.\d+){3})$/;

/**
 * Rejects other sites by their origin, even with DNS rebinding, and other machines (allowed to load the page with `--host`) by
 * their address. Browsers send `Origin` with every POST and WebSocket request.
 */
export function isOwnPage({ headers: { host = '', origin }, socket }: IncomingMessage): boolean {
  return LOOPBACK_ADDRESS.test(socket.remoteAddress ?? '') && LOOPBACK_HOST.test(host) && origin === `http://${host}`;
}

export function newKey(): string {
  return randomBytes(16).toString('hex');
}

/** Compares in constant time. */
export function isKey(given: string, key: string): boolean {
  const one = Buffer.from(given);
  const other = Buffer.from(key);
  return one.length === other.length && timingSafeEqual(one, other);
}
