/**
 * The challenges on service discovery and Kubernetes accept only real solutions, and explain each mistake.
 *
 * @module-tag long
 */
import { describe, expect, it } from 'vitest';
import { attemptChallenge, txn } from './attemptChallenge.ts';

describe('registering a server', () => {
  const PUT = 'put /services/shop/web1 10.0.0.1';
  const leased = (put: string, ttl = 300) => `etcdctl ${put} --lease=$(etcdctl lease grant ${ttl} | cut -d' ' -f2)`;

  it.each<[string, ...string[]]>([
    ['solved', leased(PUT, 5)],
    ['solved', PUT, leased(PUT)],
    ['solved', leased('put /services/shop/web1 typo'), `${PUT} --ignore-lease`],
    ['unfinished: You have a lease', 'lease grant 300'],
    ['unfinished: This key has no lease', 'lease grant 300', PUT],
    ['unfinished: This key has no lease', leased('put /services/shop/web1 typo'), PUT],
    ['unfinished: This key has no lease', PUT, `${PUT} --lease=$lease1`],
    ['unfinished: web1 has neither', PUT, 'del /services/shop/web1'],
    ['unfinished: web1 has neither', `${PUT} --lease=$lease1`],
    ['unfinished: That is web2’s lease', `${PUT} --lease=$lease2`],
    ['unfinished: The lease is right', leased('put /services/shop/web1 10.0.0.2')],
    ['unfinished: The store has another key', leased('put /services/web1 10.0.0.1')],
    ['violated: You changed web2', 'del /services/shop/web2', `${PUT} --lease=$lease2`],
  ])('%#: %s after %s', async (expected, ...commands) => expect(await attemptChallenge('L25', commands)).toContain(expected));
});

describe('retrying after a conflict', () => {
  const KEY = '/registry/deployments/default/web';
  const PUT = `put ${KEY} replicas=8`;
  const mod = (revision: number, operator = '=') => `mod("${KEY}") ${operator} "${revision}"`;

  it.each<[string, ...string[]]>([
    ['solved', `get ${KEY}`, txn(mod(3), PUT, `get ${KEY}`)],
    ['solved', txn(mod(2), PUT), txn(mod(4, '<'), PUT)],
    ['solved', txn(mod(3, '!='), '', PUT)],
    ['solved', txn(mod(3), `put ${KEY} 8`), txn(mod(5), PUT)],
    ['unfinished: The compare was right', txn(mod(3), `put ${KEY} replicas=6`)],
    ['unfinished: `replicas` has not changed', txn(mod(4), PUT)],
    ['unfinished: `replicas` has not changed', txn(mod(3), 'put replicas 8')],
    ['violated', txn(mod(3), `put ${KEY} 8`), PUT],
  ])('%#: %s after %s', async (expected, ...commands) => expect(await attemptChallenge('L26', commands)).toContain(expected));

  it.each([
    txn('', PUT),
    txn(mod(0, '>'), PUT),
    txn(mod(9, '<'), PUT),
    txn(mod(5, '!='), PUT),
    txn(mod(2), '', PUT),
    txn(mod(3), PUT, PUT),
    txn(mod(3), `del ${KEY}`),
    txn(`create("${KEY}") = "2"`, PUT),
    txn(`version("${KEY}") = "2"`, PUT),
    txn(`value("${KEY}") = "replicas=7"`, PUT),
    txn('mod("/registry/pods/default/redis-0") = "4"', PUT),
  ])('ends at a write that does not check the resourceVersion: %s', async (command) =>
    expect(await attemptChallenge('L26', [command])).toMatch(/^violated: That was not an update/),
  );
});
