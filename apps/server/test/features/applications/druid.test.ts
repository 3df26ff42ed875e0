import { expect, it } from 'vitest';
import { applicationsIn, RecordedTree } from './recorded-tree.ts';

it('recognizes Druid with its servers and the first participant of each election as leader', async () => {
  for (const root of ['/druid', '/prod/druid']) {
    const [druid, ...others] = await applicationsIn(RecordedTree.read('druid', root));
    // Druid also uses Curator's service discovery, below its `discovery` znode. That subtree must not be reported as a
    // second application.
    expect(others).toEqual([]);
    expect(druid).toMatchObject({
      root,
      certainty: 'certain',
      facts: {
        kind: 'druid',
        servers: 5,
        coordinator: { is: 'held', by: '127.0.0.1:6161' },
        overlord: { is: 'held', by: '127.0.0.1:6161' },
      },
    });
    expect(druid?.clients.map(({ session, role, name }) => `${session} ${role} ${name}`)).toEqual([
      's-101 broker 127.0.0.1:6163',
      's-104 coordinator 127.0.0.1:6161',
      's-103 coordinator 127.0.0.1:6162',
      's-102 historical 127.0.0.1:6164',
      's-104 overlord 127.0.0.1:6161',
    ]);
  }
});

it('reports that Druid has no overlord, or that its servers may not be listed', async () => {
  const tree = RecordedTree.read('druid', '/druid')
    .delete('/druid/overlord')
    .hide('/druid/internal-discovery');
  expect(await applicationsIn(tree)).toMatchObject([
    { facts: { servers: null, overlord: { is: 'vacant' } } },
  ]);
});
