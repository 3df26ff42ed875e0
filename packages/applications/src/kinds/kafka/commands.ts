import { shellWord } from '@vivarium/jute';
import type { Unit } from '../../model/model.ts';

const TOPICS = 'kafka-topics.sh --bootstrap-server BROKER:9092';

export const LIST_UNAVAILABLE = `${TOPICS} --describe --unavailable-partitions`;
export const LIST_UNDER_MIN_ISR = `${TOPICS} --describe --under-min-isr-partitions`;
export const LIST_UNDER_REPLICATED = `${TOPICS} --describe --under-replicated-partitions`;

/** `--topic` takes a regular expression, so an unescaped dot would also match other topics. */
export function deleteTopic(topic: string): string {
  return `${TOPICS} --delete --topic ${shellWord(topic.replace(/[^\w-]/g, '\\$&'))}`;
}

/**
 * Returns the gone brokers that bring these partitions back. Only a member of the ISR has all acknowledged records, and
 * the controller elects no other by default.
 */
export function neededBrokers(units: readonly Unit[], gone: readonly string[]): string[] {
  const inSync = new Set<string>();
  for (const { copies } of units.filter(({ refusesWrites }) => !refusesWrites))
    for (const { process, state } of copies) if (state !== 'recovering') inSync.add(process);
  return gone.filter((broker) => inSync.has(broker));
}
