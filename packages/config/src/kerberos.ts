import { accessSync, constants } from 'node:fs';
import { ConfigError } from './config-error.ts';
import { Field, mapping, type ValueOf } from './field.ts';
import { absolute, filePath, flag, flagAt, text } from './field-types.ts';
import { textFlagsOf, withTextFlag } from './text-flags.ts';

type Keys = ValueOf<typeof keys>;

/** A Kerberos login, as the option `kerberos` of `@vivarium/client` takes it. Paths are absolute. */
export type DeclaredKerberos = { readonly [Key in keyof Keys]?: NonNullable<Keys[Key]> };

/** Matches a ticket cache that is named with its type, such as `KEYRING:persistent:1000`, and not by a path. */
export const TYPED_CACHE = /^[A-Z]{2,}:/;

const FIELDS = {
  principal: withTextFlag(
    {
      name: 'principal',
      value: 'NAME',
      help: "client principal (default: the first in the keytab, or the ticket's owner)",
    },
    text("Client principal. Default: the first in the keytab, or the ticket cache's owner."),
  ),
  keytab: withTextFlag(
    { name: 'keytab', value: 'FILE', help: 'obtain and renew tickets with this keytab' },
    filePath('Keytab used to obtain and renew tickets.'),
  ),
  ticketCache: withTextFlag(
    { name: 'ticket-cache', value: 'FILE', help: 'use this ticket cache instead of the default' },
    text('Ticket cache path, or TYPE:name.').map((name, at) =>
      TYPED_CACHE.test(name) ? name : absolute(name, at),
    ),
  ),
  servicePrincipal: withTextFlag(
    { name: 'service-principal', value: 'NAME', help: 'server principal (default: zookeeper/_HOST)' },
    text('Server principal; _HOST stands for the host. Default: zookeeper/_HOST.'),
  ),
  serviceName: text('Replaces zookeeper in the default server principal.'),
  serverRealm: text('Server realm, if the principal has none.'),
  canonicalizeHostname: flag('Set to false to use the host in connect without reverse DNS.').withSchema({
    default: true,
  }),
  krb5Conf: filePath('Replaces /etc/krb5.conf.'),
};

const keys = mapping('Without a keytab, Vivarium uses the kinit ticket.', FIELDS);

export const KERBEROS_FLAGS = textFlagsOf(FIELDS);

/** Reads `true` or a mapping. Null if Kerberos is not used. */
export const kerberos = new Field(
  { description: 'Authenticates with Kerberos.', anyOf: [{ type: 'boolean' }, keys.schema] },
  (at): DeclaredKerberos | null => {
    if (at.kind !== 'mapping') return flagAt(at) === true ? {} : null;
    return Object.fromEntries(Object.entries(keys.read(at)).filter(([, value]) => value !== null));
  },
);

/**
 * Checks that the keytab and the krb5.conf can be read. A ticket cache may appear later, with `kinit`.
 *
 * @throws ConfigError that begins with `place`
 */
export function checkKerberosFiles({ keytab, krb5Conf }: DeclaredKerberos, place: string): void {
  for (const [key, path] of Object.entries({ keytab, krb5Conf })) {
    try {
      if (path !== undefined) accessSync(path, constants.R_OK);
    } catch (cause) {
      const { code } = cause as NodeJS.ErrnoException;
      throw new ConfigError(`${place}${key}: ${path} cannot be read: ${code}`, { cause });
    }
  }
}
