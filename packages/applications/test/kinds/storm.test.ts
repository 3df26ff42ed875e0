import { expect, it } from 'vitest';
import { storm } from '../../src/index.ts';
import { modelOf, problemsIn, statusesOf } from '../model-of.ts';
import type { RecordedTree } from '../recorded-tree.ts';
import { applicationsAt } from './applications-at.ts';
import { base, healthy, ID, i32, packed, struct } from './storm-tree.ts';

const texts = async (tree: RecordedTree) =>
  (await problemsIn(storm, tree, '/storm')).map(({ texts: messages }) => messages.en.text);

it('recognizes Storm with its leading Nimbus, also below a chroot', async () => {
  for (const above of ['', '/prod'])
    expect(await applicationsAt(healthy(above), `${above}/storm`)).toMatchObject([
      {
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
    'Storm: 1 topology is assigned to an offline supervisor',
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
