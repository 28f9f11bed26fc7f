// Invalid endpoints and TLS files are reported before any connection is made.
// @module-tag long
import { generateKeyPairSync } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { bareAddress, CONNECTION_OPTIONS, readConnectionConfig } from '../../../src/cli/live/connectionConfig.ts';
import { parseCommandLine } from '../../../src/cli/shared/parseArguments.ts';

test('an endpoint needs a valid port', () => {
  expect(bareAddress('https://127.0.0.1:65535/')).toBe('127.0.0.1:65535');
  for (const port of ['99999', '65536', '0']) expect(() => bareAddress(`127.0.0.1:${port}`)).toThrow(`there is no port ${port}`);
});

test('TLS files must have the right content, and the key must match the certificate', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'etcdscope-access-'));
  try {
    const file = (name: string, content: string) => {
      writeFileSync(join(folder, name), content);
      return join(folder, name);
    };
    const certAndKeyPath = fileURLToPath(new URL('member.pem', import.meta.url));
    const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
    const other = (locked: object) => String(privateKey.export({ type: 'pkcs8', format: 'pem', ...locked }));
    const key = file('key', other({}));
    const locked = file('locked', other({ cipher: 'aes-256-cbc', passphrase: 'secret' }));
    const read = async (...words: readonly string[]) =>
      (await readConnectionConfig(parseCommandLine(['--endpoints=127.0.0.1:1', ...words], CONNECTION_OPTIONS), {})).security;
    expect(
      Object.keys((await read(`--cacert=${certAndKeyPath}`, `--cert=${certAndKeyPath}`, `--key=${certAndKeyPath}`)) ?? {}),
    ).toContain('key');
    await expect(read(`--cacert=${file('text', 'hello')}`)).rejects.toThrow('text is not in PEM');
    await expect(read(`--cacert=${key}`)).rejects.toThrow('key holds no certificate');
    await expect(read(`--cert=${certAndKeyPath}`)).rejects.toThrow('--cert and --key must be given together');
    await expect(read(`--cert=${certAndKeyPath}`, `--key=${key}`)).rejects.toThrow('does not match --cert');
    await expect(read(`--cert=${certAndKeyPath}`, `--key=${locked}`)).rejects.toThrow('has a passphrase');
  } finally {
    rmSync(folder, { recursive: true });
  }
});
