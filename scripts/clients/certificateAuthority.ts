/** Creates a throwaway certificate authority and issues certificates for local TLS tests. Needs `openssl`. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Certificate {
  /** Paths of PEM files. */
  readonly cert: string;
  readonly key: string;
}

export interface Authority extends Certificate {
  /** Issues a certificate for 127.0.0.1, valid for both server and client. @param name its common name */
  issue(name: string): Certificate;
}

const FRESH_KEY = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:prime256v1', '-nodes'] as const;

export function createAuthority(folder: string, name: string): Authority {
  const filesOf = (subject: string): Certificate => ({ cert: join(folder, `${subject}.crt`), key: join(folder, `${subject}.key`) });
  const openssl = (args: readonly string[]) => execFileSync('openssl', args, { stdio: 'pipe' });
  const own = filesOf(name);
  openssl(['req', '-x509', ...FRESH_KEY, '-days', '2', '-subj', `/CN=${name}`, '-keyout', own.key, '-out', own.cert]);
  return {
    ...own,
    issue(subject) {
      const { cert, key } = filesOf(`${name}-${subject}`);
      const request = `${cert}.request`;
      const extensions = `${cert}.more`;
      writeFileSync(extensions, 'subjectAltName=IP:127.0.0.1\n');
      openssl(['req', ...FRESH_KEY, '-subj', `/CN=${subject}`, '-keyout', key, '-out', request]);
      const issuer = ['-CA', own.cert, '-CAkey', own.key, '-CAcreateserial'];
      openssl(['x509', '-req', '-in', request, ...issuer, '-days', '2', '-extfile', extensions, '-out', cert]);
      return { cert, key };
    },
  };
}
