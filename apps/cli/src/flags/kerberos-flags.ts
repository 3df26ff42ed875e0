import { resolve } from 'node:path';
import { checkKerberosFiles, type DeclaredKerberos, KERBEROS_FLAGS, TYPED_CACHE } from '@vivarium/config';
import { omitUnset } from '@vivarium/platform';
import { optionsOfFlags, type TextFlagValues, textOptions } from './text-flags.ts';
import { UsageError } from './usage-error.ts';

/** Flags of `vivarium up` and `vivarium cli`, as `parseArgs` takes them. Each of them turns Kerberos on. */
export const KERBEROS_OPTIONS = { kerberos: { type: 'boolean' }, ...textOptions(KERBEROS_FLAGS) } as const;

export type KerberosFlags = TextFlagValues<typeof KERBEROS_FLAGS> & { readonly kerberos?: boolean };

/**
 * Returns the login that the flags describe; null if none of them is given.
 * @throws UsageError for an empty value, ConfigError if the keytab cannot be read
 */
export function kerberosOf(flags: KerberosFlags): DeclaredKerberos | null {
  const names = Object.keys(KERBEROS_OPTIONS) as (keyof KerberosFlags)[];
  if (names.every((name) => flags[name] === undefined)) return null;
  const empty = names.find((name) => flags[name] === '');
  if (empty !== undefined) throw new UsageError(`--${empty}: must not be empty`);
  const options = optionsOfFlags(KERBEROS_FLAGS, flags);
  const { keytab, ticketCache } = options;
  const login = omitUnset<DeclaredKerberos>({
    ...options,
    keytab: keytab && resolve(keytab),
    ticketCache: ticketCache && (TYPED_CACHE.test(ticketCache) ? ticketCache : resolve(ticketCache)),
  });
  checkKerberosFiles(login, '--');
  return login;
}
