import type { KerberosFault, KerberosFaultCode } from '../client-state.ts';
import { LoginRefused } from '../machine/login.ts';

/** Base of the error codes of MIT Kerberos. Source: its krb5_err.et, from which the offsets below are taken too. */
const KRB5_BASE = -1_765_328_384;

const CODES: Readonly<Record<number, KerberosFaultCode>> = {
  1: 'unknown-principal', // KDC_ERR_NAME_EXP
  6: 'unknown-principal', // KDC_ERR_C_PRINCIPAL_UNKNOWN
  7: 'unknown-service', // KDC_ERR_S_PRINCIPAL_UNKNOWN
  18: 'unknown-principal', // KDC_ERR_CLIENT_REVOKED
  24: 'keytab', // KDC_ERR_PREAUTH_FAILED
  31: 'keytab', // AP_ERR_BAD_INTEGRITY
  32: 'no-ticket', // AP_ERR_TKT_EXPIRED
  33: 'clock', // AP_ERR_TKT_NYV
  37: 'clock', // AP_ERR_SKEW
  141: 'no-ticket', // CC_NOTFOUND
  148: 'clock', // KDCREP_SKEW
  154: 'no-kdc', // REALM_UNKNOWN
  156: 'no-kdc', // KDC_UNREACH
  181: 'keytab', // KT_NOTFOUND
  195: 'no-ticket', // FCC_NOFILE
  220: 'no-kdc', // REALM_CANT_RESOLVE
};

/** GSS_S_NO_CRED and GSS_S_CREDENTIALS_EXPIRED (RFC 2744, 3.9.1). */
const WITHOUT_CREDENTIALS: readonly number[] = [7, 11];

/** Returns the cause that the status codes of a GSSAPI call stand for. */
export function faultCodeOf(major: number, minor: number, hasKeytab: boolean): KerberosFaultCode {
  const isWithout = WITHOUT_CREDENTIALS.includes((major >>> 16) & 0xff);
  const code = CODES[(minor | 0) - KRB5_BASE] ?? (isWithout ? 'no-ticket' : 'other');
  if (code === 'no-ticket' && hasKeytab) return 'keytab';
  return code === 'keytab' && !hasKeytab ? 'no-ticket' : code;
}

/** The explanation and the next step for each cause. */
const WORDS: Readonly<Record<KerberosFaultCode, readonly [string, string]>> = {
  'no-module': [
    'the package koffi cannot be loaded',
    'Run "npm install koffi" where Vivarium is installed, with -g if Vivarium is global',
  ],
  'no-library': [
    'the GSSAPI library of MIT Kerberos cannot be loaded',
    'Install libgssapi-krb5-2 (Debian, Ubuntu), krb5-libs (Red Hat, Alpine) or krb5 (Homebrew)',
  ],
  'no-ticket': ['there is no valid ticket', 'Run kinit, or use a keytab'],
  keytab: [
    'the keytab has no valid key for the principal',
    'Compare the principal with "klist -k", or export the keytab again',
  ],
  'unknown-principal': [
    'the KDC does not accept the principal',
    'Check its name and realm, and that it is not locked',
  ],
  'unknown-service': [
    'the KDC does not know the principal of the server',
    'Set the service principal to the one in the JAAS file of the server',
  ],
  clock: ['the clocks of this machine and the KDC differ too much', 'Synchronize them, for example with NTP'],
  'no-kdc': ['no KDC is responding', 'Check the realm and its kdc in krb5.conf, and the network'],
  'ticket-refused': [
    'the server rejected the ticket',
    'Compare the service principal with the JAAS file of the server, and check its keytab and its clock',
  ],
  'not-offered': [
    'the server offers no Kerberos login',
    'Check the section "Server" of its JAAS file, or connect without Kerberos',
  ],
  other: ['the Kerberos library reports an error', 'Set KRB5_TRACE=/dev/stderr to see its steps'],
};

/** A Kerberos login that failed. The message continues a sentence that begins with the server. */
export class KerberosFailed extends LoginRefused {
  declare readonly kerberos: KerberosFault;

  constructor(kerberos: KerberosFault) {
    const { code, about } = kerberos;
    const [what, fix] = WORDS[code];
    super(
      `has not logged us in with Kerberos: ${what} (${about}). ${fix}`,
      code === 'not-offered' ? code : 'credentials',
      kerberos,
    );
  }
}
