import { UTF8, viewOf } from '../../model/reading.ts';
import type { ReadMiss, SampledNode } from '../../model/tree-sample.ts';
import { unpacked } from '../../model/unpacked.ts';

const UNPACKED_MAX = 16 * 1_024 * 1_024;
const DEPTH_MAX = 16;

/** The types of Thrift's binary protocol that are not numbers of a fixed size. */
const TYPE = { stop: 0, i32: 8, string: 11, struct: 12, map: 13, set: 14, list: 15 } as const;
/** The sizes of bool, byte, double, i16 and i64, whose values are not needed. */
const SKIPPED: Readonly<Record<number, number>> = { 2: 1, 3: 1, 4: 8, 6: 2, 10: 8 };

/** The fields of a struct by their number. A map is a list of pairs. */
export type Struct = ReadonlyMap<number, unknown>;

/** Parses a struct of storm.thrift. Returns null if the znode is unreadable or holds anything else. */
export function structIn(node: SampledNode | ReadMiss): Struct | null {
  if (typeof node === 'string' || node.data === null) return null;
  try {
    // Storm packs its values with gzip, and newer releases with zstd.
    const bytes = node.unzstd ? node.unzstd(UNPACKED_MAX) : unpacked(node.data, UNPACKED_MAX);
    return bytes === null ? null : parse(bytes);
  } catch {
    return null;
  }
}

function parse(bytes: Uint8Array): Struct {
  let at = 0;
  const take = (length: number): Uint8Array => {
    if (length < 0 || at + length > bytes.length) throw new RangeError('the value is truncated');
    at += length;
    return bytes.subarray(at - length, at);
  };
  const byte = () => viewOf(take(1)).getUint8(0);
  const int32 = () => viewOf(take(4)).getInt32(0);
  const repeated = <T>(read: () => T): T[] => {
    const all: T[] = [];
    for (let left = int32(); left > 0; left -= 1) all.push(read());
    return all;
  };
  const value = (type: number, depth: number): unknown => {
    if (depth > DEPTH_MAX) throw new RangeError('the value is nested too deeply');
    if (type === TYPE.i32) return int32();
    if (type === TYPE.string) return UTF8.decode(take(int32()));
    if (type === TYPE.struct) return struct(depth + 1);
    if (type === TYPE.map) {
      const [keys, values] = [byte(), byte()];
      return repeated(() => [value(keys, depth + 1), value(values, depth + 1)]);
    }
    if (type === TYPE.set || type === TYPE.list) {
      const items = byte();
      return repeated(() => value(items, depth + 1));
    }
    take(SKIPPED[type] ?? -1);
    return null;
  };
  const struct = (depth: number): Struct => {
    const fields = new Map<number, unknown>();
    for (let type = byte(); type !== TYPE.stop; type = byte())
      fields.set(viewOf(take(2)).getInt16(0), value(type, depth));
    return fields;
  };
  return struct(0);
}
