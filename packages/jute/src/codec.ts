import type { ByteReader } from './reader.ts';
import type { ByteWriter } from './writer.ts';

/** Wire format of one type of value. */
export interface Codec<T> {
  /** Name of the record in Apache's schema, or the name of the primitive type. */
  readonly name: string;
  /**
   * Minimum encoded size of a value. Used to reject a vector whose count cannot fit into the remaining bytes, before
   * its array is allocated.
   */
  readonly minBytes: number;
  /** JavaScript source that reads or writes one value; `record` inlines it into the functions that it generates. */
  readonly inline?: { readonly read: string; readonly write: string };
  read(reader: ByteReader): T;
  write(writer: ByteWriter, value: T): void;
}

export type TypeOf<C> = C extends Codec<infer T> ? T : never;

type Fields = Readonly<Record<string, Codec<unknown>>>;
export type RecordOf<F extends Fields> = { -readonly [K in keyof F]: TypeOf<F[K]> };

type PrimitiveMethod = 'u8' | 'bool' | 'i32' | 'i64' | 'i64Big' | 'buffer' | 'string' | 'nullableString';

function primitive<T>(name: string, method: PrimitiveMethod, minBytes: number): Codec<T> {
  return {
    name,
    minBytes,
    inline: { read: `r.${method}()`, write: `w.${method}(VALUE)` },
    read: (reader) => reader[method]() as T,
    write: (writer, value) => (writer[method] as (value: unknown) => void).call(writer, value),
  };
}

export const bool: Codec<boolean> = primitive('bool', 'bool', 1);
export const i32: Codec<number> = primitive('i32', 'i32', 4);
/** 64-bit integer as a number, for times, sizes and counters. Exact within +-2^53. */
export const i64: Codec<number> = primitive('i64', 'i64', 8);
/** 64-bit integer as a bigint, for session ids and ephemeral owners, which need all 64 bits. */
export const i64Big: Codec<bigint> = primitive('i64Big', 'i64Big', 8);
export const buffer: Codec<Uint8Array | null> = primitive('buffer', 'buffer', 4);
export const string: Codec<string> = primitive('string', 'string', 4);
export const nullableString: Codec<string | null> = primitive('nullableString', 'nullableString', 4);

/** Creates a codec for a vector in which null (count -1) means empty: it reads null as [] and never writes null. */
export function vector<T>(item: Codec<T>): Codec<T[]> {
  const inner = nullableVector(item);
  return {
    name: `vec<${item.name}>`,
    minBytes: 4,
    read: (reader) => inner.read(reader) ?? [],
    write: inner.write,
  };
}

export function nullableVector<T>(item: Codec<T>): Codec<T[] | null> {
  return {
    name: `vec<${item.name}>?`,
    minBytes: 4,
    read(reader) {
      const count = reader.count(item.minBytes);
      if (count === -1) return null;
      const items: T[] = [];
      for (let i = 0; i < count; i++) items.push(item.read(reader));
      return items;
    },
    write(writer, value) {
      writer.i32(value === null ? -1 : value.length);
      if (value !== null) for (const each of value) item.write(writer, each);
    },
  };
}

/**
 * Creates the codec of a record from its fields in wire order. This list is the only definition of the layout.
 *
 * `read` and `write` are generated from the list with `new Function`, once, on their first use. A generic loop over
 * the fields would read five numbers, or a Stat, about six times slower and write them about four times slower, because
 * objects built key by key have no fixed shape. For records that are mostly a path, the loop is still three times
 * slower. The generated code contains no outside input, only field names from our own source.
 */
export function record<F extends Fields>(name: string, fields: F): Codec<RecordOf<F>> {
  const entries = Object.entries(fields);
  let generated: Pick<Codec<RecordOf<F>>, 'read' | 'write'> | undefined;
  const generate = (): Codec<RecordOf<F>> => {
    generated ??= generateMethods(entries);
    return Object.assign(codec, generated);
  };
  const codec: Codec<RecordOf<F>> = {
    name,
    minBytes: entries.reduce((sum, [, field]) => sum + field.minBytes, 0),
    read: (reader) => generate().read(reader),
    write: (writer, value) => generate().write(writer, value),
  };
  return codec;
}

function generateMethods<T>(entries: readonly [string, Fields[string]][]): Pick<Codec<T>, 'read' | 'write'> {
  const codecs = entries.map(([, codec]) => codec);
  const reads = entries.map(([field, codec], i) => `${field}: ${codec.inline?.read ?? `c[${i}].read(r)`}`);
  const writes = entries.map(
    ([field, codec], i) =>
      `${codec.inline?.write.replace('VALUE', `v.${field}`) ?? `c[${i}].write(w, v.${field})`};`,
  );
  const read = new Function('c', `return (r) => ({ ${reads.join(', ')} })`);
  const write = new Function('c', `return (w, v) => { ${writes.join(' ')} }`);
  return { read: read(codecs), write: write(codecs) };
}
