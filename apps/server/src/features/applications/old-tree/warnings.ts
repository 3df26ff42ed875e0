import type { RecognisedApplication, RestoreWarning } from '@vivarium/contract';
import { isWithin } from '@vivarium/jute';
import { bookkeeper } from '../bookkeeper.ts';
import { clickhouse } from '../clickhouse.ts';
import { flink } from '../flink.ts';
import { hadoop } from '../hadoop.ts';
import { hbase } from '../hbase.ts';
import { kafka } from '../kafka.ts';
import { pulsar } from '../pulsar.ts';
import { solr } from '../solr.ts';
import { en } from './en.ts';
import { zh } from './zh.ts';

/** Applications whose znodes describe data that is stored elsewhere. The others register again by themselves. */
const STATEFUL = [
  ['clickhouse', 'ClickHouse', clickhouse],
  ['kafka', 'Kafka', kafka],
  ['bookkeeper', 'BookKeeper', bookkeeper],
  ['pulsar', 'Pulsar', pulsar],
  ['solr', 'Solr', solr],
  ['hbase', 'HBase', hbase],
  ['flink', 'Flink', flink],
  ['hdfs', 'HDFS', hadoop],
] as const;

/** Returns a warning for each application of an earlier tree that a restore of the subtree at `path` would affect. */
export function oldTreeWarnings(
  applications: readonly Pick<RecognisedApplication, 'root' | 'facts'>[],
  path: string,
): RestoreWarning[] {
  return applications.flatMap(({ root, facts }) => {
    const known = STATEFUL.find(([kind]) => kind === facts.kind);
    if (known === undefined) return [];
    const [kind, name, { parts }] = known;
    // An application at `/` shares the tree with others, and owns only its parts.
    const isInside = root === '/' ? parts.includes(path.split('/')[1] ?? '') : isWithin(path, root);
    if (!isInside && !isWithin(root, path)) return [];
    const title = { en: en.title(name, root), zh: zh.title(name, root) };
    return [{ kind, root, title, text: { en: en[kind], zh: zh[kind] } }];
  });
}
