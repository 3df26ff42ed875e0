import type { NodeView } from '@vivarium/contract';
import { useEffect, useState } from 'react';
import { createStore, useStore } from '../store.ts';
import { base64OfBytes, bytesOfText } from '../wire/bytes.ts';
import { live, treeAsOfMs, useLive } from './live.ts';
import { shownByView, useZnodeView, type ZnodeNews } from './znode-view.ts';

/**
 * Returns a znode whose whole value the stream has sent, as it does for the rows of a table. The value is kept only
 * while some view follows the znode, so it is as current as the rest of the page. The ACL is missing.
 */
export function useStreamedNode(path: string | null): NodeView | undefined {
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
