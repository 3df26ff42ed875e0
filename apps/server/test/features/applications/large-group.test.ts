import { expect, it } from 'vitest';
import { RecordedTree } from '../../../../../packages/applications/test/recorded-tree.ts';
import { CLIENTS_MAX } from '../../../src/features/applications/views/list.ts';
import { groupsOf, rolesOf } from '../../../src/features/sessions/session-groups.ts';
import { sessionView } from '../sessions/session-view.ts';
import { ApplicationBench } from './application-bench.ts';

it('puts all sessions of an application into its group, at ten times the number that a page receives', async () => {
  const ids = Array.from({ length: 10 * CLIENTS_MAX }, (_, index) => index + 1);
  const workers = ids.map((id) => [`/workers/host-${id}.example.com`, { session: String(id) }]);
  const bench = new ApplicationBench(new RecordedTree(Object.fromEntries(workers)), {
    startMs: 1_798_352_000_000,
  });
  await bench.run(1);
  const clients = bench.registry.latestClients();
  const roles = rolesOf(clients, String);
  const sessions = clients.map(({ session }) => sessionView({ alias: String(session) }));
  const groups = groupsOf(sessions, 'application', { roles, readAtMs: 0, memberName: () => null });
  expect(groups).toMatchObject([{ title: { of: 'application', root: '/workers' }, count: ids.length }]);
});
