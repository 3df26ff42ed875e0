/** Decodes the owner field of a stat. ZooKeeper marks containers and TTL nodes in its high bits. */
export function ownerKind(owner: string): 'none' | 'container' | 'ttl' | 'session' {
  // The server sends an alias (`s-…`) instead of the session id if the user may not see ids.
  if (owner.startsWith('s-')) return 'session';
  const value = BigInt(owner);
  if (value === 0n) return 'none';
  if (value === 0x8000_0000_0000_0000n) return 'container';
  if (value >> 56n === 0xffn) return 'ttl';
  return 'session';
}
