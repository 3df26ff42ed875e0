import { kafka, type Znode } from '../harness/large-applications.ts';

/** Paths and sizes of the tree on which everyday steps are measured. It has about 100,500 znodes. */
export const DAILY_TREE = {
  kafka: { root: '/kafka', partitions: 9_600 },
  /** Small JSON values, named `service-0` and so on. */
  config: { root: '/app/config', count: 20 },
  large: { path: '/app/large', bytes: 500_000 },
  wide: { root: '/wide', count: 20_000 },
  /** The subtree to export, import and delete. */
  bulk: { root: '/bulk', folders: 100, children: 100 },
  rest: { root: '/data', folders: 200, children: 250 },
} as const;

const smallValue = (at: number): string => `value-${at}`.padEnd(24, '.');

/** Yields the znodes of `DAILY_TREE` for `Processes.fill()`, whose sessions keep Kafka's brokers alive. */
export function* dailyTree(): Iterable<Znode> {
  const { config, large, wide, bulk, rest } = DAILY_TREE;
  yield* kafka(DAILY_TREE.kafka.root, DAILY_TREE.kafka.partitions);
  for (let at = 0; at < config.count; at += 1)
    yield [`${config.root}/service-${at}`, JSON.stringify({ name: `service-${at}`, port: 8_000 + at })];
  const entry = (at: number) => ({ id: 100_000 + at, text: smallValue(at) });
  const length = large.bytes / `${JSON.stringify(entry(0))},`.length;
  yield [large.path, JSON.stringify(Array.from({ length }, (_, at) => entry(at)))];
  for (let at = 0; at < wide.count; at += 1) yield [`${wide.root}/child-${at}`, smallValue(at)];
  for (const { root, folders, children } of [bulk, rest])
    for (let at = 0; at < folders * children; at += 1)
      yield [`${root}/folder-${Math.floor(at / children)}/item-${at % children}`, smallValue(at)];
}
