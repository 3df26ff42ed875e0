import type { AclView, NodeView } from './node.ts';

/** Whether an ACL was read without the admin permission: servers then replace the hash in each digest id by `x`. */
export function isMaskedAcl(acl: readonly AclView[]): boolean {
  return acl.some(({ scheme, id }) => scheme === 'digest' && id.endsWith(':x'));
}

/** Whether the ACL of a znode has hashes that Vivarium cannot write back, because the servers or the role hide them. */
export function lacksHashes({ acl, hidesOnlyOwnHash }: Pick<NodeView, 'acl' | 'hidesOnlyOwnHash'>): boolean {
  return hidesOnlyOwnHash !== true && isMaskedAcl(acl);
}

export function hasDigest(acl: readonly AclView[]): boolean {
  return acl.some(({ scheme }) => scheme === 'digest');
}

export function maskDigestId(id: string): string {
  return id.replace(/:.*$/, ':x');
}

/** Masks the hash in each digest id as servers do. */
export function maskDigests(acl: readonly AclView[]): AclView[] {
  return acl.map((entry) =>
    entry.scheme === 'digest' ? { ...entry, id: maskDigestId(entry.id) } : { ...entry },
  );
}

/** Masks both ACLs if one of them is masked, so that digest ids are compared by their user names. */
export function comparableAcls(
  a: readonly AclView[],
  b: readonly AclView[],
): [readonly AclView[], readonly AclView[]] {
  return isMaskedAcl(a) || isMaskedAcl(b) ? [maskDigests(a), maskDigests(b)] : [a, b];
}

/** Whether two ACLs have the same entries. Order and repetition do not matter, because they permit nothing. */
export function isSameAcl(a: readonly AclView[], b: readonly AclView[]): boolean {
  const isIdentical = ({ scheme, id, perms }: AclView, index: number): boolean =>
    b[index]?.scheme === scheme && b[index].id === id && b[index].perms === perms;
  if (a.length === b.length && a.every(isIdentical)) return true;
  const [first, second] = comparableAcls(a, b).map((acl) =>
    [...new Set(acl.map(({ scheme, id, perms }) => JSON.stringify([scheme, id, perms])))].sort().join(),
  );
  return first === second;
}
