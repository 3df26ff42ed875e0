import { useQuery, useQueryClient } from '@tanstack/react-query';
import type { GroupFacts } from '@vivarium/contract';
import { useEffect } from 'react';
import { invalidateKafka, kafkaQuery } from '../../shared/api/kafka.ts';
import { joinPath } from '../../shared/path.ts';
import { useRecipe } from '../../shared/recipes/use-recipe.ts';
import { isMotionPaused } from '../../shared/stores/motion.ts';
import { usePastMoment } from '../../shared/url/past-moment.ts';
import { type Registry, readRegistry, readTopics, type TopicNode } from './registry.ts';
import type { TopicFilter } from './topic-names.ts';

/** Polling interval for Kafka's metadata, ms. `paused` applies while the user has paused the page's animations. */
const AGAIN_MS = { moving: 5_000, paused: 15_000 };
/** The polling interval is at least this many ms per partition, so that large Kafka clusters are polled less often. */
const PARTITION_MS = 5;
/** The controller continues to write for about this long after brokers joined or left, ms. */
const SETTLED_MS = 800;

/**
 * Returns Kafka's metadata in ZooKeeper, live or at the past time that the page shows. Live data is polled, and
 * refetched when brokers join or leave or the controller changes.
 */
export function useRegistry(root: string | null, { q, page }: TopicFilter) {
  const queries = useQueryClient();
  const at = usePastMoment()?.at ?? null;
  const ids = useRecipe(root === null ? null : joinPath(root, 'brokers/ids'), 'group');
  const epochs = useRecipe(root === null ? null : joinPath(root, 'controller_epoch'), 'configuration');
  const query = useQuery({
    ...kafkaQuery(root, at, { q, page }, (top) => readRegistry(top, at, { q, page })),
    // Poll large clusters less often: each poll costs ZooKeeper one request per partition.
    refetchInterval: ({ state }) =>
      at === null &&
      Math.max(AGAIN_MS[isMotionPaused() ? 'paused' : 'moving'], partitionsIn(state.data) * PARTITION_MS),
  });
  const group = ids.view?.facts.kind === 'group' ? ids.view.facts : null;
  const versions = epochs.view?.facts.kind === 'configuration' ? epochs.view.facts.versions : [];
  const moves = group === null ? 0 : (group.moves.at(-1)?.atMs ?? 0);
  const epoch = versions.at(-1)?.version ?? 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: it triggers the read but is not used in it.
  useEffect(() => {
    if (at !== null) return;
    const timer = setTimeout(() => void invalidateKafka(queries, root), SETTLED_MS);
    return () => clearTimeout(timer);
  }, [queries, root, at, moves, epoch]);
  return { ...query, group, versions };
}

/** Returns a topic, also one that is not on the listed page: null if it does not exist, undefined until that is known. */
export function useTopic({ root, topics }: Registry, name: string | undefined): TopicNode | null | undefined {
  const at = usePastMoment()?.at ?? null;
  const listed = name === undefined ? topics[0] : topics.find((topic) => topic.name === name);
  // Kafka allows only these characters, and another name might not be a valid path.
  const names = name !== undefined && /^(?!\.\.?$)[\w.-]+$/.test(name) ? [name] : [];
  const { data } = useQuery({
    ...kafkaQuery(root, at, names, () => readTopics(root, names, at)),
    enabled: name !== undefined && listed === undefined,
    refetchInterval: at === null && AGAIN_MS.paused,
  });
  return listed ?? (name === undefined || data === undefined ? undefined : (data[0] ?? null));
}

function partitionsIn(registry: Registry | null | undefined): number {
  return (registry?.topics ?? []).reduce((sum, { partitions }) => sum + partitions.length, 0);
}

/** Returns the brokers that left and have not returned, each with the time at which it left. */
export function leftBrokers({ members, moves }: GroupFacts): { id: string; atMs: number }[] {
  const here = new Set(members.map(({ id }) => id));
  const left = new Map<string, number>();
  for (const { id, atMs, what } of moves) if (what === 'left' && !here.has(id)) left.set(id, atMs);
  return [...left].map(([id, atMs]) => ({ id, atMs }));
}
