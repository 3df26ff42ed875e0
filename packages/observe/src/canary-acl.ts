import { type CreateOptions, OPEN_ACL, type ZooKeeper, ZooKeeperError } from '@vivarium/client';
import { type Acl, Perms, parentOf } from '@vivarium/jute';

const OWN_LOGIN: Acl = { scheme: 'auth', id: '', perms: Perms.all };

/** Returns a rejection handler that gives `fallback` for one error of the server. */
const orIf =
  <T>(codeName: string, fallback: () => T) =>
  (error: unknown): T => {
    if (error instanceof ZooKeeperError && error.codeName === codeName) return fallback();
    throw error;
  };

/**
 * Creates a znode of the canary that is no more open than its parent, except that it can be written. Entries whose hash
 * is hidden cannot be copied, so the canary's own login, if it has one, stands in for them.
 */
export async function createInheriting(
  client: ZooKeeper,
  path: string,
  data: string,
  options: Pick<CreateOptions, 'mode'> & { readonly signal: AbortSignal },
): Promise<void> {
  const read = await client
    .getACL(parentOf(path), { signal: options.signal })
    .catch(orIf('NOAUTH', () => null));
  const parent = read?.acl.length === 0 ? OPEN_ACL : (read?.acl ?? []);
  const shown = parent.filter(({ scheme, id }) => scheme !== 'digest' || !id.endsWith(':x'));
  const inherited = shown.map((entry) =>
    entry.perms & Perms.create ? { ...entry, perms: entry.perms | Perms.write } : entry,
  );
  // Another canary session may have created the znode meanwhile.
  const create = (acl: readonly Acl[]): Promise<unknown> =>
    client.create(path, data, { ...options, acl }).catch(orIf('NODEEXISTS', () => null));
  const isWhole = read !== null && shown.length === parent.length;
  await (isWhole
    ? create(inherited)
    : create([...inherited, OWN_LOGIN]).catch(orIf('INVALIDACL', () => create(inherited))));
}
