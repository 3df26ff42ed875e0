import { defineRule, type Found } from '../../engine/rule.ts';
import { aboutZnode } from '../../engine/subjects.ts';
import { shrunkPartitions } from '../../facts/kafka-isr.ts';
import { say } from './say.ts';

/** A shorter time is routine lag, or the restart of a broker, ms. */
const SHRUNK_MS = 300_000;
/** The same for a short run of `doctor`. */
const SHRUNK_MIN_MS = 60_000;
const TOPICS_NAMED = 3;

export const shrunkIsr = defineRule({
  id: 'shrunk-isr',
  level: 'now',
  title: say((t) => t.shrunkIsr.title),
  when: 'replicas of Kafka partitions are out of sync for 5 min',
  needs: { shrunkPartitions },
  check({ shrunkPartitions }, { waitMs }) {
    if (shrunkPartitions === null) return { isUnused: true };
    const neededMs = Math.max(SHRUNK_MIN_MS, waitMs(SHRUNK_MS));
    const lasting = shrunkPartitions.filter(({ sinceMs, seenMs }) => seenMs - sinceMs >= neededMs);
    const found = [...new Set(lasting.map(({ root }) => root))].sort().map((root): Found => {
      const own = lasting.filter((each) => each.root === root);
      const partitions = own.length;
      const topics = [...new Set(own.map(({ topic }) => topic))].sort().slice(0, TOPICS_NAMED);
      return {
        ...aboutZnode(root),
        link: { page: 'kafka', search: { root, view: 'topics' } },
        value: partitions,
        sinceMs: own.reduce((first, { sinceMs }) => Math.min(first, sinceMs), Number.POSITIVE_INFINITY),
        words: say((t) => t.shrunkIsr.found(partitions, topics.join(', '))),
        copy: 'kafka-topics.sh --bootstrap-server BROKER:9092 --describe --under-replicated-partitions',
        item: (sinceMs) => ({ code: 'shrunkIsr', root, partitions, topics, sinceMs }),
      };
    });
    const { length } = shrunkPartitions;
    const reason = say((t) => t.shrunkIsr.notLong(length));
    return { found, gaps: found.length === 0 && length > 0 ? [{ reason }] : [] };
  },
});
