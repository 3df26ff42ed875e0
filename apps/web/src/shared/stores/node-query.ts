import { mutationOptions, type QueryClient, QueryObserver } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { cachedQuery } from '../api/query-client.ts';
import {
  fetchNode,
  invalidateNode,
  markNodeRead,
  nodeReadQuery,
  onNodeClosed,
  sendData,
} from '../api/tree.ts';
import { faultOf } from '../http/fault.ts';
import { isNewerStat } from '../zxid.ts';
import { znodes } from './znodes.ts';

/** Reads a znode of the live tree into the store. The query holds only the load state; `useNode` returns both. */
export const nodeQuery = (path: string) =>
  nodeReadQuery(path, async (signal) => {
    const requestedAt = znodes.clock;
    const node = await fetchNode(path, null, signal);
    signal.throwIfAborted();
    znodes.recordNode(path, node, requestedAt);
  });

/** The WebSocket reports a whole value only while it is shown, so the store keeps it no longer than its query. */
export function releaseClosedNodes(queries: QueryClient): void {
  onNodeClosed(queries, (path) => znodes.releaseNode(path));
}

/** Starts `nodeQuery` before its page is rendered, and keeps the result until the returned function is called. */
export function readNodeAhead(queries: QueryClient, path: string, onRead?: () => void): () => void {
  return new QueryObserver(queries, nodeQuery(path)).subscribe(({ isPending }) => isPending || onRead?.());
}

export function cacheNode(queries: QueryClient, path: string, node: NodeView): void {
  znodes.recordNode(path, node);
  markNodeRead(queries, path);
}

export const setDataMutation = mutationOptions({
  mutationFn: sendData,
  onSuccess: ({ stat }, { path, data, isNull }, _, { client }) => {
    // The WebSocket may have reported a later write before this answer arrived.
    const current = znodes.node(path);
    if (current === undefined || isNewerStat(current.stat, stat)) znodes.record([[path, { stat }]]);
    // It has often reported this one, but it does not tell an empty value from a missing one.
    else if (current.stat.mzxid !== stat.mzxid || current.data !== data || data === '')
      cacheNode(client, path, { ...current, data, isNull: isNull === true && data === '', stat });
  },
  onError: (error, { path }, _, { client }) => {
    const { current, code } = faultOf(error);
    if (current && cachedQuery(client, nodeQuery(path))) cacheNode(client, path, current);
    else if (current) znodes.record([[path, { stat: current.stat }]]);
    else if (code === 'UNKNOWN_OUTCOME' || code === 'PROXY_TIMEOUT') void invalidateNode(client, path);
  },
});
