import { type Visit, walk } from '@vivarium/client';
import { joinPath, sortByName } from '@vivarium/jute';
import { type DataRead, orNull, type TreeReader, valueBytes } from '../tree-reader.ts';
import { type ListingEntry, SHOWN_BYTES } from './listing.ts';

/** The values of up to this many children are read together, up to `ROUND_BYTES` at a time. */
export const FEW_CHILDREN = 128;
const ROUND_BYTES = 16_777_216;
/** A listing keeps this many bytes of values, and only the beginning of each further one. */
const VALUE_BYTES_MAX = 67_108_864;

interface ReadOptions {
  /** Size of the values that the listing holds already. */
  readonly retainedBytes?: number;
  /** Returns the size of a child's value if it is known well enough to plan the reads. */
  readonly knownBytes?: (name: string) => number | undefined;
  /** Called after each round of reads. It may throw to end them. */
  readonly onProgress?: (done: number, retainedBytes: number) => void;
}

export const retainedBytesOf = (children: readonly ListingEntry[]): number =>
  children.reduce((sum, { value }) => sum + (value?.length ?? 0), 0);

/** Reads the named children of `path` with their values, and returns those that exist, sorted by name. */
export async function readChildren(
  tree: TreeReader,
  path: string,
  names: string[],
  { retainedBytes = 0, knownBytes, onProgress }: ReadOptions,
): Promise<ListingEntry[]> {
  if (names.length === 0) return [];
  // The walk starts at the parent, which has no name here, so that it samples the size of the children's values.
  const visit: Visit<[name: string, read: DataRead | 'NOAUTH'] | null> = async (name) => {
    if (name === '') return { found: null, next: names.sort() };
    const read = await tree.data(joinPath(path, name));
    return read === 'NONODE' ? null : { found: [name, read], next: [], bytes: orNull(read)?.data?.length };
  };
  const children: ListingEntry[] = [];
  const sizeOf = async (name: string): Promise<number> =>
    knownBytes?.(name) ?? valueBytes(tree, joinPath(path, name));
  // A walk that samples sizes begins with short rounds. With all sizes known, small values need only one.
  const largest = names.length > FEW_CHILDREN ? null : Math.max(1, ...(await Promise.all(names.map(sizeOf))));
  const pace = largest === null ? { sizeOf } : { size: Math.ceil(ROUND_BYTES / largest) };
  for await (const { found } of walk([''], visit, pace)) {
    for (const [name, read] of found.filter((each) => each !== null)) {
      const { data, stat } = orNull(read) ?? { data: null, stat: null };
      const retained = retainedBytes < VALUE_BYTES_MAX ? data : data?.subarray(0, SHOWN_BYTES);
      const value = Buffer.from(retained ?? []).toString('latin1');
      children.push({ name, stat, value });
      retainedBytes += value.length;
    }
    onProgress?.(children.length, retainedBytes);
  }
  return sortByName(children);
}
