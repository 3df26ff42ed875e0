import type { PartReader } from '../../model/model-tree.ts';
import { childrenOf, objectOf, type ZnodeJson } from '../../model/reading.ts';
import type { ReadMiss, SampledNode } from '../../model/tree-sample.ts';
import { packedJsonIn } from '../../model/unpacked.ts';

/** The value of every znode of Helix. */
export interface ZnRecord {
  readonly id: unknown;
  readonly simple: ZnodeJson;
  readonly maps: ZnodeJson;
  readonly lists: ZnodeJson;
}

/** Parses the JSON of ZNRecordSerializer.java, which compresses large values. Returns null for any other value. */
export function recordIn(node: SampledNode | ReadMiss): ZnRecord | null {
  const json = packedJsonIn(node);
  if (json?.id === undefined) return null;
  const { id, simpleFields, mapFields, listFields } = json;
  return { id, simple: objectOf(simpleFields), maps: objectOf(mapFields), lists: objectOf(listFields) };
}

/** The partitions of a record with buckets are in its children, which are not read. */
export const hasBuckets = ({ simple }: ZnRecord): boolean => Number(simple.BUCKET_SIZE) > 0;

export const textsOf = (value: unknown): string[] =>
  Array.isArray(value) ? value.filter((each) => typeof each === 'string') : [];

/** Reads one znode. `record` is null if it is unreadable or in an unknown format. */
export const RECORD: PartReader<{ readonly record: ZnRecord | 'absent' | null }> = {
  async read(path, tree) {
    const node = await tree.node(path);
    return { record: node === 'absent' ? node : recordIn(node) };
  },
};

/** Reads the states that a participant reports in one session, by resource. */
export const CURRENT: PartReader<{ readonly resources: ReadonlyMap<string, ZnRecord | null> | null }> = {
  async read(path, tree) {
    const children = await childrenOf(tree, path);
    return { resources: children && new Map(children.map(({ name, node }) => [name, recordIn(node)])) };
  },
};
