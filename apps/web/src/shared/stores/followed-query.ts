import { useQueryClient } from '@tanstack/react-query';
import type { Change } from '@vivarium/contract';
import { useEffect, useEffectEvent } from 'react';
import { hashOf, type QueryOf, rereadQuery } from '../api/query-client.ts';
import { changeEmitter } from './changes.ts';
import { useZnodeView } from './znode-view.ts';

/** Shortest time between two reads of an outdated result, ms. */
const PAUSE_MS = 400;

/** The effect of the stream's changes on the result of a query. */
interface QueryRules<Result> {
  /** Returns the result after a change that carries it, or a part of it; undefined for any other change. */
  readonly update?: (change: Change, previous: Result | undefined) => Result | undefined;
  /** Chooses the changes after which the result must be read again. */
  readonly isOutdatedBy?: (change: Change) => boolean;
  /** Further pause after a costly read, as a multiple of its duration. */
  readonly pauseFactor?: number;
}

/**
 * Keeps a query current through a view, while the component is mounted. A response may be older than a change that
 * arrived during its request, so that change is applied to it again, or leads to another request.
 */
export function useFollowedQuery<Result>(
  query: QueryOf<Result>,
  { update, isOutdatedBy, pauseFactor = 0 }: QueryRules<NoInfer<Result>>,
): void {
  const queries = useQueryClient();
  const hash = hashOf(query);
  const view = useZnodeView(
    {},
    {
      pauseMs: PAUSE_MS,
      async read() {
        const startedMs = performance.now();
        await rereadQuery(queries, query);
        const error = queries.getQueryCache().get(hash)?.state.error;
        if (error) throw error;
        await new Promise((resolve) => setTimeout(resolve, pauseFactor * (performance.now() - startedMs)));
      },
    },
  );
  const onChange = useEffectEvent((change: Change): void => {
    if (isOutdatedBy?.(change)) void view.reload();
    const cached = queries.getQueryCache().get<Result>(hash);
    if (cached === undefined || update === undefined) return;
    const apply = (): void => {
      const next = update(change, cached.state.data);
      if (next !== undefined) cached.setData(next, { manual: true });
    };
    apply();
    if (cached.state.fetchStatus === 'fetching') cached.fetch().then(apply, apply);
  });
  useEffect(() => changeEmitter.onAny((change) => onChange(change)), []);
  // The next reader must not take a result for current that nobody has followed.
  useEffect(() => () => queries.getQueryCache().get(hash)?.invalidate(), [queries, hash]);
}
