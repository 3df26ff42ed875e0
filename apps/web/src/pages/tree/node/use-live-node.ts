import { useQuery, useQueryClient } from '@tanstack/react-query';
import { cachedQuery } from '../../../shared/api/query-client.ts';
import { refetchNode } from '../../../shared/api/tree.ts';
import { faultOf } from '../../../shared/http/fault.ts';
import { nodeQuery } from '../../../shared/stores/node-query.ts';
import { useZnodeView } from '../../../shared/stores/znode-view.ts';
import { znodes } from '../../../shared/stores/znodes.ts';

/** Shortest time between two reads of a value that is too large for the stream, ms. */
const PAUSE_MS = 100;

/** Follows the open znode, and reads it again whenever the stream does not carry its new value or ACL. */
export function useLiveNode(path: string): void {
  const queries = useQueryClient();
  const cached = () => cachedQuery(queries, nodeQuery(path));
  useQuery({ ...nodeQuery(path), notifyOnChangeProps: [] });
  const isCurrent = (): boolean => {
    const [change, state] = [znodes.get(path), cached()?.state];
    if (change === undefined || state === undefined || state.fetchStatus !== 'idle') return false;
    if (state.error !== null)
      return (
        (change.isDenied || change.stat === null) &&
        faultOf(state.error).code === (change.isDenied ? 'NOAUTH' : 'NONODE')
      );
    return znodes.isNodeCurrent(path);
  };
  const view = useZnodeView(
    { focus: path },
    {
      pauseMs: PAUSE_MS,
      onChange(change) {
        if (change.path !== path || change.change !== 'stat') return;
        if (!isCurrent()) void view.reload('if outdated');
      },
      async read(part) {
        // A read that is under way may be older than the change. `fetch()` returns its pending promise.
        const pending = cached()?.state.fetchStatus === 'fetching' ? cached() : undefined;
        if (part === 'if outdated' || pending?.state.data === undefined)
          await pending?.fetch().catch(() => null);
        if (part !== 'if outdated' || !isCurrent()) await refetchNode(queries, path);
      },
    },
  );
}
