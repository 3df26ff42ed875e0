import { type QueryClient, queryOptions } from '@tanstack/react-query';

const keyOf = (root: string | null) => ['kafka', root] as const;

/**
 * Kafka's metadata below `root`. The server has no route for it: `read` assembles it from znodes.
 * `part` names the topics that `read` returns.
 */
export const kafkaQuery = <Registry>(
  root: string | null,
  at: string | null,
  part: object,
  read: (root: string, at: string | null) => Promise<Registry>,
) =>
  queryOptions({
    queryKey: [...keyOf(root), at, part],
    queryFn: () => read(root ?? '/', at),
    enabled: root !== null,
    // Keep the list, and the focus in its filter, while other topics of the same cluster load.
    placeholderData: (before, earlier) =>
      earlier?.queryKey[1] === root && earlier.queryKey[2] === at ? before : undefined,
  });

export const invalidateKafka = (queries: QueryClient, root: string | null) =>
  queries.invalidateQueries({ queryKey: keyOf(root) });
