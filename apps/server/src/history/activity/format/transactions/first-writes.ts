import type { TxnIndex } from '@vivarium/observe';
import { DAY_MS } from '@vivarium/timeline';
import type { ClientRegistry } from '../../store/client-registry.ts';

/**
 * Finds each write whose client had not written to the same top-level subtree in the previous 24 hours. Returns the
 * positions of these writes in the transaction index. Clients are identified by host, because each connection is a new
 * session. All clients without a known address count as one client.
 */
export function firstWrites(
  index: Pick<TxnIndex, 'fromMs' | 'writers'>,
  clients: Pick<ClientRegistry, 'hostOf' | 'isOwn'>,
  fromMs: number,
  toMs: number,
): ReadonlySet<number> {
  const seen = new Set<number>();
  // The index must cover at least 24 hours to show that a client did not write during that time.
  if (index.fromMs === null || index.fromMs > toMs - DAY_MS) return seen;
  const last = new Map<string, number>();
  for (const { session, top, firstMs, lastMs, position } of index.writers(fromMs - DAY_MS, toMs)) {
    const client = `${clients.hostOf(session) ?? ''} ${top}`;
    const isRecorded = index.fromMs <= firstMs - DAY_MS;
    const isFirst = firstMs - (last.get(client) ?? Number.NEGATIVE_INFINITY) > DAY_MS;
    if (isRecorded && isFirst && firstMs >= fromMs && firstMs <= toMs && !clients.isOwn(session))
      seen.add(position);
    last.set(client, Math.max(last.get(client) ?? 0, lastMs));
  }
  return seen;
}
