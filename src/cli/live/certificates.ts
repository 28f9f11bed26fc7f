/** Reads and validates the TLS files before connecting, because OpenSSL's later errors would not name the file or the flag. */
import { createPrivateKey, type KeyObject, X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { UsageError } from '../shared/parseArguments.ts';
import type { TlsConfig } from './grpcConnection.ts';

type Files = Pick<TlsConfig, 'ca' | 'cert' | 'key'>;

/** Throws {@link UsageError}. @param pathOf returns an option's value; undefined or '' if it was not given */
export function readCertificates(pathOf: (option: 'cacert' | 'cert' | 'key') => string | undefined): Files {
  const [caPath = '', certPath = '', keyPath = ''] = (['cacert', 'cert', 'key'] as const).map(pathOf);
  if ((certPath === '') !== (keyPath === '')) throw new UsageError('--cert and --key must be given together');
  const ca = caPath === '' ? undefined : readFile('--cacert', caPath);
  if (ca !== undefined) certificateIn(ca, `--cacert ${caPath}`);
  if (certPath === '') return { ca };
  const cert = readFile('--cert', certPath);
  const key = readFile('--key', keyPath);
  if (!certificateIn(cert, `--cert ${certPath}`).checkPrivateKey(keyIn(key, `--key ${keyPath}`)))
    throw new UsageError(`the key in --key ${keyPath} does not match --cert ${certPath}`);
  return { ca, cert, key };
}

function readFile(option: string, path: string): Buffer {
  let file: Buffer;
  try {
    file = readFileSync(path);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException; // readFileSync throws nothing else
    throw new UsageError(`${option} ${path}: ${code === 'ENOENT' ? 'no such file' : message}`);
  }
  if (!file.includes('-----BEGIN ')) throw new UsageError(`${option} ${path} is not in PEM`);
  return file;
}

function certificateIn(file: Buffer, name: string): X509Certificate {
  try {
    return new X509Certificate(file);
  } catch {
    throw new UsageError(`${name} holds no certificate`);
  }
}

function keyIn(file: Buffer, name: string): KeyObject {
  if (file.includes('ENCRYPTED')) throw new UsageError(`${name} has a passphrase: a key without one is needed`);
  try {
    return createPrivateKey(file);
  } catch {
    throw new UsageError(`${name} holds no key`);
  }
}
