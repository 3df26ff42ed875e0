import type { UseQueryResult } from '@tanstack/react-query';
import type { NodeView } from '@vivarium/contract';
import { useEffect, useRef, useState } from 'react';
import { createStore, useStore } from '../store.ts';
import { base64OfBytes, bytesOfText } from '../wire/bytes.ts';
import { faultOf } from '../wire/fault.ts';
import { live, treeAsOfMs, useLive } from './live.ts';
import { shownByView, useZnodeView, type ZnodeNews } from './znode-view.ts';

/**
 * Returns the result of a znode's read, and until then what the stream has sent. That stays beside the error of a failed
 * read, because the user may be editing it. With a null `path`, only the read counts.
 */
export function useEarliestNode(
  path: string | null,
  { data, error }: UseQueryResult<NodeView>,
): NodeView | undefined {
  const isDenied = error !== null && faultOf(error).code === 'NOAUTH';
  const awaitedPath = data === undefined && !isDenied ? path : null;
  const streamed = useStreamedNode(awaitedPath);
  const last = useRef(streamed);
  if (streamed !== undefined || last.current?.path !== awaitedPath) last.current = streamed;
  return data ?? (error === null ? streamed : last.current);
}

/**
 * Returns a znode whose whole value the stream has sent, as it does for the rows of a table. The value is kept only
 * while some view follows the znode, so it is as current as the rest of the page. The ACL is missing.
 */
function useStreamedNode(path: string | null): NodeView | undefined {
  const [nodes] = useState(() => createStore<ReadonlyMap<string, NodeView>>(new Map()));
  useZnodeView(
    {},
    {
      onChange(news) {
        // The new stat follows these.
        if (news.change === 'changed' || news.change === 'children') return;
        const known = nodes.get().get(news.path);
        const node = nodeAfter(news, known);
        if (node === known || !isFollowed(news.path)) return;
        const next = new Map(nodes.get());
        if (node === undefined) next.delete(news.path);
        else next.set(news.path, node);
        nodes.set(next);
      },
      onMissed: () => nodes.set(new Map()),
    },
  );
  useEffect(() => {
    const prune = (): void => nodes.set(new Map([...nodes.get()].filter(([each]) => isFollowed(each))));
    // One view can hand a znode over to another within a render.
    return shownByView.subscribe(() => queueMicrotask(prune));
  }, [nodes]);
  const isLive = useLive((now) => treeAsOfMs(now) === null);
  return useStore(nodes, (all) => (path !== null && isLive ? all.get(path) : undefined));
}

function isFollowed(path: string): boolean {
  return [...shownByView.get().values()].some(
    ({ focus, stats, values }) => focus === path || stats?.includes(path) || values?.includes(path),
  );
}

function nodeAfter(
  { path, stat, text, isDenied }: ZnodeNews,
  known: NodeView | undefined,
): NodeView | undefined {
  if (stat === null || isDenied) return undefined;
  if (text === undefined) {
    const isUnchanged = known?.stat.mzxid === stat.mzxid && known.stat.aversion === stat.aversion;
    return isUnchanged ? { ...known, stat } : undefined;
  }
  // An empty text does not tell an empty value from a missing one.
  const bytes = text ? bytesOfText(text) : null;
  if (bytes?.length !== stat.dataLength) return undefined;
  const readAtMs = Date.now() + live.get().skewMs;
  return { path, stat, data: base64OfBytes(bytes), acl: [], aclFault: 'UNREAD', readAtMs };
}
