/** Turns a socket or TLS error into a message that names the cause and the flag that fixes it. */
import type { Security } from './wire.ts';

/** Node's and OpenSSL's error codes for an untrusted certificate. */
const UNTRUSTED = /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY)|CERT_UNTRUSTED|CERT_SIGNATURE/;
/** The TLS alerts with which a member demands a client certificate after the handshake. */
const WANTS_CERTIFICATE = /CERTIFICATE_REQUIRED|BAD_CERTIFICATE|HANDSHAKE_FAILURE|ALERT_UNKNOWN_CA|ALERT_CERTIFICATE/;

export function explainRefusal(endpoint: string, error: NodeJS.ErrnoException, security: Security | undefined): string {
  const { code = '', message } = error;
  switch (code) {
    case 'ECONNREFUSED':
      return `nobody listens at ${endpoint}: --endpoints names the port that a member has for clients, most often 2379`;
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
      return `nobody knows the name of ${endpoint}: --endpoints HOST:PORT`;
    case 'ETIMEDOUT':
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
      return `${endpoint} cannot be reached from here: another address in --endpoints, or a firewall that lets it through`;
    case 'CERT_HAS_EXPIRED':
      return `the certificate of ${endpoint} has expired: it needs a new one; --insecure-skip-tls-verify trusts it all the same`;
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      return `the certificate of ${endpoint} is for ${namesIn(error)}: --endpoints with a name that it has`;
  }
  if (security === undefined)
    return `${endpoint} does not speak etcd's protocol in the clear: with TLS it is https://${endpoint} in --endpoints, and --cacert FILE`;
  if (UNTRUSTED.test(code))
    return `nobody vouches for the certificate of ${endpoint}: --cacert FILE says who does; --insecure-skip-tls-verify trusts whoever is there`;
  if (WANTS_CERTIFICATE.test(code)) return `${endpoint} wants to see a certificate that it trusts: --cert FILE --key FILE`;
  if (/WRONG_VERSION_NUMBER|EPROTO|PACKET_LENGTH/.test(code) || /before secure TLS/.test(message))
    return `${endpoint} speaks no TLS: http://${endpoint} in --endpoints, without --cacert, --cert and --insecure-skip-tls-verify`;
  return `${endpoint}: ${message}`;
}

/** The subject alternative names of the certificate that Node attaches to a host name mismatch error. */
function namesIn(error: Error & { readonly cert?: { readonly subjectaltname?: string } }): string {
  return error.cert?.subjectaltname?.replace(/(DNS|IP Address):/g, '') ?? 'no address at all';
}
