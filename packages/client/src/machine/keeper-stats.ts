/**
 * Whether a session's password shows that ClickHouse Keeper granted it. Keeper sends only zeros (`sendHandshake` in its
 * KeeperTCPHandler.cpp), and ZooKeeper random bytes. Unlike `srvr`, this needs no request and works through any proxy.
 */
export function isKeeperPassword(password: Uint8Array | null): boolean {
  return password !== null && password.length > 0 && password.every((byte) => byte === 0);
}

/** Sets `isKeeper` in the stats of a decoded reply: a stat, a record with a `stat`, or the results of a multi. */
export function markKeeperStats(reply: unknown): void {
  if (typeof reply !== 'object' || reply === null) return;
  if (Array.isArray(reply)) for (const result of reply) markKeeperStats(result?.body);
  else if ('stat' in reply) markKeeperStats(reply.stat);
  else if ('cversion' in reply) Object.assign(reply, { isKeeper: true });
}
