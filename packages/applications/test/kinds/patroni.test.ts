import { expect, it } from 'vitest';
import { patroni } from '../../src/index.ts';
import { modelOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { certaintyOf, findingsOf } from './findings-of.ts';

const ROOT = '/service/pg';
const findings = (tree: RecordedTree) => findingsOf(patroni, tree, ROOT);
const healthy = () => RecordedTree.exported('patroni');
const json = (value: object, session?: string) => ({
  text: JSON.stringify(value),
  ...(session ? { session } : {}),
});

it('names the leader of a healthy Patroni cluster and finds no problem', async () => {
  expect(await certaintyOf(patroni, healthy(), ROOT)).toBe('certain');
  expect(await modelOf(patroni, healthy(), ROOT)).toMatchObject({
    facts: { members: 2, leader: { is: 'held', by: 'pg1' } },
    backlogs: [{ name: 'pg2', waiting: 0, isBytes: true }],
  });
  expect(await findings(healthy())).toEqual([]);
});

it('does not take any znode with members and config for Patroni', async () => {
  const tree = new RecordedTree({ '/app/members/a': { session: '1' }, '/app/config': json({ ttl: 1 }) });
  expect(await certaintyOf(patroni, tree, '/app')).toBeNull();
});

it('names the member to start if synchronous mode lets no replica lead, also after its session ended', async () => {
  const tree = RecordedTree.exported('patroni-no-leader');
  expect(await findings(tree)).toEqual([
    expect.stringMatching(/^now .*no leader.*Patroni is running on pg1, the last leader/),
  ]);
  expect(await findings(tree.delete(`${ROOT}/members/pg1`))).toEqual([
    expect.stringMatching(/^now .*no leader.*Check that Patroni is running on pg1,/),
  ]);
});

it.each([
  [
    'history and slots agree',
    ['pg-1', 'pg-2'],
    20,
    /Check that Patroni is running on pg-2, .*patronictl -c PATRONI_YML list pg$/,
  ],
  ['another slot is ahead', ['pg-2'], 5, /Do not start any member yet.*pg_controldata/],
  ['nobody was ever promoted', [], 20, /Do not start any member yet.*pg_controldata/],
  ['the last promotion has no name', ['pg-2', undefined], 20, /Do not start any member yet.*pg_controldata/],
])('names the last asynchronous leader only with proof: %s', async (_, promoted, position, fix) => {
  const history = promoted.map((name, at) => [
    at + 1,
    1,
    'no recovery target specified',
    '2026',
    ...(name ? [name] : []),
  ]);
  const tree = new RecordedTree({
    [`${ROOT}/members`]: {},
    [`${ROOT}/initialize`]: { text: '7' },
    [`${ROOT}/history`]: json(history),
    [`${ROOT}/status`]: json({ slots: { pg_1: 10, pg_2: position }, retain_slots: ['pg_1', 'pg_2'] }),
  });
  expect(await findings(tree)).toEqual([expect.stringMatching(fix)]);
});

it('does not call a member the leader while it holds the lock with PostgreSQL stopped', async () => {
  const tree = healthy().add(`${ROOT}/members/pg1`, json({ state: 'stopped' }, '1'));
  expect((await modelOf(patroni, tree, ROOT)).facts.leader).toEqual({ is: 'vacant' });
});

it('reports a pause, with the command for the cluster or its Citus group', async () => {
  const tree = RecordedTree.exported('patroni-paused');
  expect(await findings(tree)).toEqual([
    expect.stringMatching(/^soon .*paused.*patronictl -c PATRONI_YML list pg$/),
  ]);
  expect(await findingsOf(patroni, tree.move(ROOT, '/service/my pg/1'), '/service/my pg/1')).toEqual([
    expect.stringContaining("patronictl -c PATRONI_YML list 'my pg' --group 1"),
  ]);
});

it('reports a replica that is gone, lags or does not replicate', async () => {
  const path = `${ROOT}/members/pg2`;
  expect(await findings(healthy().delete(path))).toEqual([expect.stringContaining('replica pg2 is down')]);
  expect(await findings(healthy().add(`${ROOT}/status`, json({ optime: 2e9 })))).toEqual([
    expect.stringContaining('PostgreSQL log on pg2'),
  ]);
  const cutOff = (version: string) =>
    healthy().add(path, json({ state: 'running', version, xlog_location: 1 }, '2'));
  expect(await findings(cutOff('4.1.5'))).toHaveLength(1);
  expect(await findings(cutOff('2.1.7'))).toEqual([]);
});

it('finds no problem while the database is created, or if the values are masked', async () => {
  const created = new RecordedTree({ [`${ROOT}/initialize`]: { session: '1' } });
  expect(
    await findings(created.add(`${ROOT}/members/pg1`, json({ state: 'initializing new cluster' }, '1'))),
  ).toEqual([]);
  const masked = healthy();
  for (const name of ['leader', 'config', 'sync', 'status', 'members/pg1', 'members/pg2'])
    masked.hide(`${ROOT}/${name}`);
  expect(await findings(masked)).toEqual([]);
});

it('does not offer to resume a paused cluster whose leader is gone', async () => {
  const tree = RecordedTree.exported('patroni').add('/service/pg/config', { text: '{"pause":true}' });
  const all = await findings(tree.delete('/service/pg/leader'));
  expect(all).toContainEqual(expect.stringMatching(/^soon .*paused.*patronictl -c PATRONI_YML list pg$/));
});
