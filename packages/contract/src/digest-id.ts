/**
 * Base64 of a hash of 20, 28, 32 or 64 bytes: SHA-1, the default of servers, and others that they can be
 * configured to use.
 */
const HASH = /^[A-Za-z0-9+/]+={1,2}$/;
const HASH_LENGTHS = [28, 40, 44, 88];

/**
 * Whether the id of a `digest` entry is `user:hash`. Servers accept any other text, but then nobody can match
 * it.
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
