import { expect, it } from 'vitest';
import { declaredApplication } from '../../src/index.ts';
import { modelOf } from '../model-of.ts';
import { RecordedTree } from '../recorded-tree.ts';
import { certaintyOf, findingsOf } from './findings-of.ts';

const DECLARED = {
  name: 'billing',
  root: '/billing',
  leader: '/billing/leader',
  election: null,
  members: { path: '/billing/workers', atLeast: 2 },
  queues: [{ path: '/billing/tasks', limit: 2 }],
};
const billing = declaredApplication(DECLARED);
const findings = (tree: RecordedTree, application = billing) => findingsOf(application, tree, '/billing');
const healthy = () =>
  new RecordedTree({
    '/billing/leader': { session: '2' },
    '/billing/workers/a': { session: '1' },
    '/billing/workers/b': { session: '2' },
    '/billing/tasks/task-0000000001': {},
  });

it('names the leader of a declared application after the member with the same session', async () => {
  expect((await modelOf(billing, healthy(), '/billing')).facts).toEqual({
    kind: 'declared',
    members: 2,
    leader: { is: 'held', by: 'b' },
  });
  expect(await findings(healthy())).toEqual([]);
});

it('reports a missing leader, too few members and a long queue', async () => {
  expect(await findings(healthy().delete('/billing/leader'))).toEqual([
    expect.stringMatching(/^now .*billing.*no leader/),
  ]);
  expect(await findings(healthy().add('/billing/workers/a'))).toEqual([
    expect.stringMatching(/^now .*billing is missing 1 member/),
  ]);
  expect(await findings(healthy().add('/billing/tasks/task-0000000002'))).toEqual([
    expect.stringMatching(/^soon .*\/billing\/tasks/),
  ]);
});

it('stays recognised when its root is missing, and reports one outage', async () => {
  const tree = new RecordedTree({ '/other': {} });
  expect(await certaintyOf(billing, tree, '/billing')).toBe('certain');
  expect(await certaintyOf(billing, tree, '/other')).toBeNull();
  expect(await findings(tree)).toEqual([expect.stringMatching(/^now .*Check that billing is running/)]);
  expect(await findings(tree, declaredApplication({ ...DECLARED, leader: null, members: null }))).toEqual([]);
});

it('lets the lowest number of an election lead, and tells candidates with one value apart', async () => {
  const elected = declaredApplication({ ...DECLARED, leader: null, election: '/billing/e', members: null });
  const tree = new RecordedTree({
    '/billing/e/a-0000000003': { session: '1', text: 'host-2' },
    '/billing/e/b-0000000002': { session: '2', text: 'host-1' },
    '/billing/e/c-0000000004': { session: '3', text: 'host-1' },
  });
  expect(await modelOf(elected, tree, '/billing')).toMatchObject({
    facts: { leader: { by: 'host-1' } },
    processes: [{ name: 'host-1' }, { name: 'host-2' }, { name: 'host-1 (2)' }],
  });
});

it('calls the leader unknown if its znode is persistent, and the members if they cannot be listed', async () => {
  const tree = healthy().add('/billing/leader').hide('/billing/workers');
  expect((await modelOf(billing, tree, '/billing')).facts).toMatchObject({
    members: null,
    leader: { is: 'unknown' },
  });
});
