import type { NodeView } from '@vivarium/contract';
import { useMemo, useRef } from 'react';
import { base64OfBytes, bytesOfText } from '../http/bytes.ts';
import { faultOf } from '../http/fault.ts';
import { streamStore, treeAsOfMs, useStream } from './stream-store.ts';
import type { NodeResult } from './use-node.ts';
import { useZnode, wholeText } from './znodes.ts';

/**
 * Returns the result of a znode's read, and until then what the stream has sent. That stays beside the error of a failed
 * read, because the user may be editing it. With a null `path`, only the read counts.
 */
export function useEarliestNode(path: string | null, { data, error }: NodeResult): NodeView | undefined {
  const isDenied = error !== null && faultOf(error).code === 'NOAUTH';
  const awaitedPath = data === undefined && !isDenied ? path : null;
  const streamed = useStreamedNode(awaitedPath);
  const last = useRef(streamed);
  if (streamed !== undefined || last.current?.path !== awaitedPath) last.current = streamed;
  return data ?? (error === null ? streamed : last.current);
}

/** Returns a znode whose whole value the stream has sent, as it does for the rows of a table. The ACL is missing. */
function useStreamedNode(path: string | null): NodeView | undefined {
  const isCurrent = useStream((current) => treeAsOfMs(current) === null);
  const state = useZnode(isCurrent ? path : null);
  return useMemo(() => {
    if (path === null || !state?.isLive || state.stat === null || state.isDenied) return undefined;
    const text = wholeText(state.text, state.stat.dataLength);
    // An empty text does not tell an empty value from a missing one.
    if (!text) return undefined;
    const readAtMs = Date.now() + streamStore.get().skewMs;
    return {
      path,
      stat: state.stat,
      data: base64OfBytes(bytesOfText(text)),
      acl: [],
      aclFault: 'UNREAD',
      readAtMs,
    };
  }, [path, state]);
}
