import type { X509Certificate } from 'node:crypto';

/**
 * Returns the certificate's subject as RFC 2253 text, or null if there is no certificate. The most specific component
 * comes first, as in Java's X500Principal and in `x509` ACLs.
 */
export function subjectOf(certificate: X509Certificate | undefined): string | null {
  if (certificate === undefined) return null;
  // Node.js returns one component of the subject per line, most general first, already escaped as in RFC 2253.
  return certificate.subject.split('\n').reverse().join(',');
}
