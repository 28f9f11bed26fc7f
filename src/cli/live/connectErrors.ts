/** Turns a socket or TLS error into a message that names the cause and the flag that fixes it. */
import type { TlsConfig } from './grpcConnection.ts';

/** Node's and OpenSSL's error codes for an untrusted certificate. */
const UNTRUSTED = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|CERT_UNTRUSTED|CERT_SIGNATURE/;
/** The TLS alerts with which a member demands a client certificate after the handshake. */
const WANTS_CERTIFICATE = /CERTIFICATE_REQUIRED|BAD_CERTIFICATE|HANDSHAKE_FAILURE|ALERT_UNKNOWN_CA|ALERT_CERTIFICATE/;

export function explainConnectError(endpoint: string, error: NodeJS.ErrnoException, security: TlsConfig | undefined): string {
  const { code = '', message } = error;
  switch (code) {
    case 'ECONNREFUSED':
      return `connection refused at ${endpoint}: --endpoints needs a member's client port, usually 2379`;
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return `cannot resolve the host name of ${endpoint}: check --endpoints HOST:PORT`;
    case 'ETIMEDOUT':
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
      return `${endpoint} is unreachable: check --endpoints and any firewall`;
    case 'CERT_HAS_EXPIRED':
      return `the certificate of ${endpoint} has expired: renew it, or skip verification with --insecure-skip-tls-verify`;
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      return `the certificate of ${endpoint} is for ${namesIn(error)}: use one of its names in --endpoints`;
  }
  if (security === undefined)
    return `${endpoint} does not speak gRPC without TLS: try https://${endpoint} in --endpoints, with --cacert FILE`;
  if (UNTRUSTED.test(code))
    return `the certificate of ${endpoint} is not trusted: give its CA with --cacert FILE, or skip verification with --insecure-skip-tls-verify`;
  if (WANTS_CERTIFICATE.test(code)) return `${endpoint} requires a client certificate that it trusts: use --cert FILE --key FILE`;
  if (/WRONG_VERSION_NUMBER|EPROTO|PACKET_LENGTH/.test(code) || /before secure TLS/.test(message))
    return `${endpoint} does not use TLS: try http://${endpoint} in --endpoints, without --cacert, --cert and --insecure-skip-tls-verify`;
  return `${endpoint}: ${message}`;
}

/** The subject alternative names of the certificate that Node attaches to a host name mismatch error. */
function namesIn(error: Error & { readonly cert?: { readonly subjectaltname?: string } }): string {
  return error.cert?.subjectaltname?.replace(/(DNS|IP Address):/g, '') ?? 'no address at all';
}
