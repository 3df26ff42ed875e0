import type { LoginPlan } from '../machine/login.ts';
import { toBytes } from '../multi.ts';
import { DigestMd5 } from './digest-md5.ts';
import type { KerberosCredentials } from './kerberos-credentials.ts';

/** A password or other secret: text, bytes, or a function that returns it and is called for each connection. */
export type Secret = string | Uint8Array | (() => string | Uint8Array);

/** Credentials for `addauth`. For scheme `digest` the secret is `user:password`. */
export interface AuthCredentials {
  readonly scheme: string;
  readonly auth: Secret;
}

/** A user from the server's JAAS file, who logs in with DIGEST-MD5. */
export interface SaslCredentials {
  readonly username: string;
  readonly password: Secret;
}

/** @throws TypeError if there are two SASL logins */
export function loginPlan(
  auth: readonly AuthCredentials[],
  sasl: SaslCredentials | null,
  kerberos: KerberosCredentials | null,
): LoginPlan {
  if (sasl !== null && kerberos !== null)
    throw new TypeError('only one SASL mechanism is allowed: set either sasl or kerberos');
  return {
    ...(kerberos === null
      ? {}
      : {
          prepare: async (host, address) =>
            (await import('./kerberos.ts')).prepareKerberos(kerberos, host, address),
        }),
    auth: auth.map((each) => ({ scheme: each.scheme, read: () => bytesIn(each.auth) })),
    sasl:
      sasl === null
        ? null
        : () => new DigestMd5(sasl.username, new TextDecoder().decode(bytesIn(sasl.password))),
  };
}

function bytesIn(secret: Secret): Uint8Array {
  return toBytes(typeof secret === 'function' ? secret() : secret) ?? new Uint8Array();
}
