import { resolve } from 'node:path';
import { checkKerberosFiles, type DeclaredKerberos, TYPED_CACHE } from '@vivarium/config';
import { UsageError } from './usage-error.ts';

/** Flags of `vivarium up` and `vivarium cli`, as `parseArgs` takes them. Each of them turns Kerberos on. */
export const KERBEROS_OPTIONS = {
  kerberos: { type: 'boolean' },
  keytab: { type: 'string' },
  principal: { type: 'string' },
  'ticket-cache': { type: 'string' },
  'service-principal': { type: 'string' },
} as const;

export type KerberosFlags = {
  readonly [Name in keyof typeof KERBEROS_OPTIONS]?: Name extends 'kerberos' ? boolean : string;
};

/**
 * Returns the login that the flags describe; null if none of them is given.
 * @throws UsageError for an empty value, ConfigError if the keytab cannot be read
 */
export function kerberosOf(flags: KerberosFlags): DeclaredKerberos | null {
  const names = Object.keys(KERBEROS_OPTIONS) as (keyof KerberosFlags)[];
  if (names.every((name) => flags[name] === undefined)) return null;
  const empty = names.find((name) => flags[name] === '');
  if (empty !== undefined) throw new UsageError(`--${empty}: must not be empty`);
  const { keytab, principal, 'ticket-cache': cache, 'service-principal': servicePrincipal } = flags;
  const login = {
    ...(keytab === undefined ? {} : { keytab: resolve(keytab) }),
    ...(principal === undefined ? {} : { principal }),
    ...(cache === undefined ? {} : { ticketCache: TYPED_CACHE.test(cache) ? cache : resolve(cache) }),
    ...(servicePrincipal === undefined ? {} : { servicePrincipal }),
  };
  checkKerberosFiles(login, '--');
  return login;
}
