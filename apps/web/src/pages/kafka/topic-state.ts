import type { Translate } from '../../shared/i18n/language.ts';
import type { KafkaTranslate } from './en.ts';
import { isReassigned, lagging, type TopicNode } from './registry.ts';
import { MASKED } from './registry-json.ts';

/** Overall state of a topic. */
export interface TopicState {
  /** True if a problem is known. */
  readonly isBad: boolean;
  readonly text: string;
}

/**
 * Returns the state of a topic. It is in sync only if all its partitions are, and unknown if the state of a partition
 * cannot be read.
 */
export function topicState(
  { assignment, partitions }: TopicNode,
  kt: KafkaTranslate,
  t: Translate,
): TopicState {
  if (assignment.is === 'raw')
    return { isBad: false, text: kt(assignment.text === MASKED ? 'topic.masked' : 'topic.notKnown') };
  if (partitions.length === 0) return { isBad: false, text: kt('topic.noPartitions') };
  const known = partitions.filter(({ state }) => state?.is === 'known');
  const leaderless = known.filter(({ state }) => state?.is === 'known' && state.value.leader < 0).length;
  const short = known.filter((partition) => lagging(partition).length > 0).length;
  const unknown = partitions.length - known.length;
  const moving = partitions.filter(isReassigned).length;
  const told = [
    ...(leaderless > 0 ? [kt('topic.leaderless', { n: leaderless })] : []),
    ...(short > 0 ? [kt('topic.lagging', { n: short })] : []),
    ...(moving > 0 ? [kt('topic.reassigned', { n: moving })] : []),
    ...(unknown === partitions.length ? [kt('topic.notKnown')] : []),
    ...(unknown > 0 && known.length > 0 ? [kt('topic.someNotKnown', { n: unknown })] : []),
  ];
  return {
    isBad: leaderless + short > 0,
    text: told.length === 0 ? kt('topic.all') : told.join(t('between.clauses')),
  };
}
