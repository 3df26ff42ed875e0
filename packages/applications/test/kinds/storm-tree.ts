import { gzipSync } from 'node:zlib';
import { RecordedTree } from '../recorded-tree.ts';

export const ID = 'words-1-1798000000';
const LATCH = '/storm/leader-lock/_c_5f07f136-0369-4de1-9416-ea9c30a87302-latch-000000000';

/** Encoders of Thrift's binary protocol. The fields follow storm.thrift. */
export const i32 = (n: number) => Buffer.from(n.toString(16).padStart(8, '0'), 'hex');
const text = (value: string) => Buffer.concat([i32(value.length), Buffer.from(value)]);
const oneI64 = Buffer.concat([Buffer.of(10), i32(1), Buffer.alloc(8)]);
export const struct = (...fields: [id: number, type: number, Buffer][]) =>
  Buffer.concat([...fields.flatMap(([id, type, value]) => [Buffer.of(type, 0, id), value]), Buffer.of(0)]);
export const packed = (value: Buffer) => ({ base64: gzipSync(value).toString('base64') });

export const base = (status: number) =>
  packed(struct([1, 11, text('words')], [2, 8, i32(status)], [3, 8, i32(2)], [5, 8, i32(1_798_000_000)]));

function assignment(...supervisors: string[]) {
  const pairs = supervisors.flatMap((id) => [oneI64, struct([1, 11, text(id)], [2, 14, oneI64])]);
  const executors = Buffer.concat([Buffer.of(15, 12), i32(supervisors.length), ...pairs]);
  return packed(struct([1, 11, text('/srv/storm')], [3, 13, executors]));
}

const supervisor = (host: string) =>
  packed(struct([1, 10, Buffer.alloc(8)], [2, 11, text(host)], [8, 11, text('2.8.0')]));

export const healthy = (above = '') =>
  new RecordedTree(
    {
      '/storm/nimbuses/n1': { session: '1' },
      '/storm/nimbuses/n2': { session: '2' },
      [`${LATCH}3`]: { text: 'n2:6627:0', session: '2' },
      [`${LATCH}4`]: { text: 'n1:6627', session: '1' },
      '/storm/supervisors/a': { ...supervisor('worker-a'), session: '3' },
      '/storm/supervisors/b': { ...supervisor('worker-b'), session: '4' },
      [`/storm/storms/${ID}`]: base(1),
      [`/storm/assignments/${ID}`]: assignment('a', 'b', 'a'),
    },
    above,
  );
