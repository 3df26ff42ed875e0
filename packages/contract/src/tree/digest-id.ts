/**
 * Matches a hash in base64. Before encoding, the hash has 20 bytes (SHA-1, ZooKeeper's default), or 28, 32 or 64 bytes
 * with other algorithms. `HASH_LENGTHS` lists the corresponding base64 lengths.
 */
const HASH = /^[A-Za-z0-9+/]+={1,2}$/;
const HASH_LENGTHS = [28, 40, 44, 88];

/**
 * Whether the id of a `digest` ACL entry has the form `user:hash`. Servers also accept other ids, but no client can
 * ever match such an entry.
 */
export function isHashedDigest(id: string): boolean {
  const hash = id.slice(id.indexOf(':') + 1);
  return HASH_LENGTHS.includes(hash.length) && HASH.test(hash);
}

/**
 * Whether a digest id is `user:password` in plain text. `user:x` does not count: servers send `x` in place of the hash
 * to clients without the admin permission.
 */
export function isPlainDigest(id: string): boolean {
  const colon = id.indexOf(':');
  const password = id.slice(colon + 1);
  return colon > 0 && password !== '' && password !== 'x' && !isHashedDigest(id);
}
