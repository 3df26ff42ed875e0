import type { ZooKeeper } from '@vivarium/client';
import { type InheritedAcl, isOpenEntry } from '@vivarium/contract';
import { parentOf } from '@vivarium/jute';
import { clientTree } from '../../tree/client-tree.ts';
import type { SessionLogins } from '../acl/identity.ts';
import { inheritableAcl } from '../acl/inherited-acl.ts';
import { withoutMark } from '../acl/unfinished-mark.ts';
import { missingParents } from './missing-parents.ts';

/** Reads the ACL that new children of `parent` get: its own or, if it is missing, that of its nearest ancestor. */
export async function readInheritedAcl(
  client: ZooKeeper,
  identity: Pick<SessionLogins, 'identities'>,
  parent: string,
): Promise<InheritedAcl> {
  const read = await clientTree(() => client).acl(parent);
  if (read === 'NONODE' && parent !== '/') {
    const [top = parent] = await missingParents(client, parent);
    return readInheritedAcl(client, identity, parentOf(top));
  }
  const acl = typeof read === 'string' ? null : withoutMark(read.acl);
  const inherited = acl?.some(isOpenEntry) ? acl : inheritableAcl(acl, await identity.identities());
  return { path: parent, acl: [...(inherited ?? [])] };
}
