import zlib, { gzipSync } from 'node:zlib';
import { storm } from '@vivarium/applications';
import { expect, it } from 'vitest';
import { sampleOf } from '../../../../src/tree/tree-sample.ts';
import { modelOf, problemsIn, statusesOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { applicationsIn } from './applications-in.ts';

const ID = 'words-1-1798000000';
const LATCH = '/storm/leader-lock/_c_5f07f136-0369-4de1-9416-ea9c30a87302-latch-000000000';

/** Encoders of Thrift's binary protocol. The fields follow storm.thrift. */
const i32 = (n: number) => Buffer.from(n.toString(16).padStart(8, '0'), 'hex');
const text = (value: string) => Buffer.concat([i32(value.length), Buffer.from(value)]);
const oneI64 = Buffer.concat([Buffer.of(10), i32(1), Buffer.alloc(8)]);
const struct = (...fields: [id: number, type: number, Buffer][]) =>
  Buffer.concat([...fields.flatMap(([id, type, value]) => [Buffer.of(type, 0, id), value]), Buffer.of(0)]);
const packed = (value: Buffer) => ({ base64: gzipSync(value).toString('base64') });

const base = (status: number) =>
  packed(struct([1, 11, text('words')], [2, 8, i32(status)], [3, 8, i32(2)], [5, 8, i32(1_798_000_000)]));

function assignment(...supervisors: string[]) {
  const pairs = supervisors.flatMap((id) => [oneI64, struct([1, 11, text(id)], [2, 14, oneI64])]);
  const executors = Buffer.concat([Buffer.of(15, 12), i32(supervisors.length), ...pairs]);
  return packed(struct([1, 11, text('/srv/storm')], [3, 13, executors]));
}

const supervisor = (host: string) =>
  packed(struct([1, 10, Buffer.alloc(8)], [2, 11, text(host)], [8, 11, text('2.8.0')]));

const healthy = (above = '') =>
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

const texts = async (tree: RecordedTree) =>
  (await problemsIn(storm, tree, '/storm')).map(({ words }) => words.en.text);

it('recognizes Storm with its leading Nimbus, also below a chroot', async () => {
  for (const above of ['', '/prod'])
    expect(await applicationsIn(healthy(above))).toMatchObject([
      {
        root: `${above}/storm`,
        certainty: 'certain',
        facts: { kind: 'storm', leader: { is: 'held', by: 'n2' }, supervisors: 2, topologies: 1 },
      },
    ]);
});

it('reads the hosts of the supervisors and the assignment of a topology', async () => {
  const model = await modelOf(storm, healthy(), '/storm');
  expect(model.processes?.at(-1)).toMatchObject({
    name: 'b',
    sessions: [4n],
    cells: { host: 'worker-b', version: '2.8.0' },
  });
  expect(model.units).toMatchObject([
    {
      name: 'words',
      copies: [{ process: 'a' }, { process: 'b' }],
      cells: { workers: 2, launched: 1_798_000_000_000 },
    },
  ]);
  expect(await texts(healthy())).toEqual([]);
});

it('names the leader like its process in Storm 1, which registers with a port', async () => {
  const tree = healthy().move('/storm/nimbuses/n2', '/storm/nimbuses/n2:6627');
  expect((await modelOf(storm, tree, '/storm')).facts.leader).toEqual({ is: 'held', by: 'n2:6627' });
});

it('reports a missing leader, a supervisor that is gone, and a topology that is not scheduled', async () => {
  expect(await texts(healthy().delete('/storm/leader-lock'))).toEqual(['Storm: there is no leading Nimbus']);
  expect(await texts(healthy().delete('/storm/supervisors/a'))).toEqual([
    'Storm: 1 topology is assigned to a supervisor that is gone',
  ]);
  expect(await texts(healthy().delete(`/storm/assignments/${ID}`))).toEqual([
    'Storm: 1 topology has no live supervisor',
  ]);
});

it('does not expect workers of a topology that is deactivated, rebalanced or killed', async () => {
  for (const status of [2, 3, 4])
    expect(
      await texts(healthy().delete(`/storm/assignments/${ID}`).add(`/storm/storms/${ID}`, base(status))),
    ).toEqual([]);
});

it('counts a topology as unknown if its assignment is masked or cannot be parsed', async () => {
  const path = `/storm/assignments/${ID}`;
  const endless = Buffer.concat([Buffer.of(15, 0, 3, 8), i32(0x7fff_ffff)]);
  const values = [
    { text: '' },
    { text: 'garbage' },
    { base64: 'KLUv/QAA' },
    packed(endless),
    packed(struct()),
  ];
  for (const tree of [healthy().hide(path), ...values.map((value) => healthy().add(path, value))])
    expect(statusesOf(await modelOf(storm, tree, '/storm'))).toEqual({ [`words ${ID}`]: 'unknown' });
});

it('names the command that kills a topology by its name', () => {
  expect(storm.znodes.topology.command({ id: 'my words-12-1798000000' })).toBe("storm kill 'my words'");
});

it('reads a value that is packed with zstd if Node.js can unpack it, and else calls it unknown', async () => {
  const value = struct([2, 8, i32(1)]);
  // A frame of RFC 8878 with one raw block.
  const frame = Buffer.of(0x28, 0xb5, 0x2f, 0xfd, 0x20, value.length, 8 * value.length + 1, 0, 0, ...value);
  const tree = healthy().add(`/storm/storms/${ID}`, { base64: frame.toString('base64') });
  const model = await modelOf(storm, sampleOf(tree.reader), '/storm');
  expect(Object.values(statusesOf(model))).toEqual(['zstdDecompressSync' in zlib ? 'ok' : 'unknown']);
});
