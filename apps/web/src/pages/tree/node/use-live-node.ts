import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { useEffect } from 'react';
import { cachedQuery } from '../../../shared/api/query-client.ts';
import { cacheNode, nodeQuery, refetchNode } from '../../../shared/api/tree.ts';
import { live } from '../../../shared/stores/live.ts';
import { useZnodeView } from '../../../shared/stores/znode-view.ts';
import { type ZnodeState, znodes } from '../../../shared/stores/znodes.ts';
import { faultOf } from '../../../shared/wire/fault.ts';
import { isNewerStat } from '../../../shared/zxid.ts';

/** Shortest time between two reads of a value that is too large for the stream, ms. */
const PAUSE_MS = 100;

/** Keeps `nodeQuery(path)` current, and with it the value, the stat, the ACL and History. */
export function useLiveNode(path: string): void {
  const queries = useQueryClient();
  const cached = () => cachedQuery<NodeView>(queries, nodeQuery(path));
  const { data: node } = useQuery(nodeQuery(path));
  useEffect(() => {
    if (node !== undefined)
      znodes.record(path, node.isMasked ? { stat: node.stat, isMasked: true } : { stat: node.stat });
  }, [path, node]);
  /** Applies the latest stat to the cache. Returns false if the znode must be read. */
  const apply = (): boolean => {
    const [news, state] = [znodes.get(path), cached()?.state];
    if (news === undefined || state === undefined || state.fetchStatus !== 'idle') return false;
    if (state.error !== null)
      return (
        (news.isDenied || news.stat === null) &&
        faultOf(state.error).code === (news.isDenied ? 'NOAUTH' : 'NONODE')
      );
    const next = state.data && withNews(state.data, news);
    if (next && next !== state.data) cacheNode(queries, path, next);
    return Boolean(next);
  };
  const view = useZnodeView(
    { focus: path },
    {
      pauseMs: PAUSE_MS,
      onChange(news) {
        if (news.path !== path || news.change !== 'stat') return;
        if (!apply()) void view.reload('if outdated');
      },
      async read(part) {
        // A read that is under way may be older than the change. `fetch()` returns its pending promise.
        const pending = cached()?.state.fetchStatus === 'fetching' ? cached() : undefined;
        if (part === 'if outdated' || pending?.state.data === undefined)
          await pending?.fetch().catch(() => null);
        if (part !== 'if outdated' || !apply()) await refetchNode(queries, path);
      },
    },
  );
}

/** Returns the znode after a change; null if the change does not say enough. */
function withNews(node: NodeView, { stat, data }: ZnodeState): NodeView | null {
  if (stat === null || stat.czxid !== node.stat.czxid || stat.aversion > node.stat.aversion) return null;
  if (!isNewerStat(stat, node.stat)) return node;
  if (data === undefined && stat.mzxid !== node.stat.mzxid) return null;
  return {
    ...node,
    ...(data !== undefined && { data, isNull: false }),
    // Only a read of the whole znode tells a container or a TTL node from a persistent one.
    stat: { ...stat, ephemeralOwner: node.stat.ephemeralOwner },
    readAtMs: Date.now() + live.get().skewMs,
  };
}
