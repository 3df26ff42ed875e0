import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { DataSourceView } from '@vivarium/contract';
import { EMPTY_VIEW, type EnsembleView } from '@vivarium/timeline';
import { expect, it, onTestFinished } from 'vitest';
import { Entries } from '../../../../../packages/observe/test/entries.ts';
import { slowLeader } from '../../../../../packages/observe/test/tap/slow-leader.ts';
import { QuorumObserver } from '../../../src/source/ensemble/quorum/quorum-observer.ts';
import { connectionView } from '../../../src/source/ensemble/views/connection-view.ts';
import { DataSourcePublisher } from '../../../src/source/ensemble/views/data-source-publisher.ts';
import { StreamHub } from '../../../src/stream/hub.ts';

const CONNECTED = { label: '', embedded: false, pollIntervalMs: 1_000, off: {}, fed: false };

it('a tap that is behind says by how much, and its copy is not used until it has caught up', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'vivarium-behind-'));
  const leader = await slowLeader();
  const txn = new Entries().create('/late');
  const view = {
    ...EMPTY_VIEW,
    dataSources: { ...EMPTY_VIEW.dataSources, 'observer-tap': { name: 'on' } },
    verdict: { kind: 'led', leader: 1 },
    members: [{ id: 1, zxid: txn.zxid, failure: null, asOfMs: 0, dataSources: {} }],
  } as unknown as EnsembleView;
  const observer = new QuorumObserver(
    { probe: false, tap: true, directory },
    { accept: () => undefined, view: () => view, identities: () => [], wallMs: Date.now },
  );
  const hub = new StreamHub(Date.now);
  onTestFinished(async () => {
    hub.close();
    await observer.close();
    await rm(directory, { recursive: true });
  });
  let published: DataSourceView | undefined;
  hub.followEach((change) => {
    if (change.kind === 'dataSources')
      published = change.dataSources.find(({ name }) => name === 'observer-tap');
  });
  const news = new DataSourcePublisher(hub, CONNECTED);
  const { host, port: quorumPort } = leader;
  const voter = (sid: number) =>
    [sid, { sid, host, quorumPort, electionPort: 0, role: 'participant', client: null }] as const;
  await observer.start({ members: new Map([voter(1), voter(2)]) }, true);
  await expect.poll(() => observer.replica()).not.toBeNull();
  news.update(view, observer.lag);
  expect(published?.state).toBe('on');

  observer.update(view);
  await expect.poll(() => observer.replica()).toBeNull();
  news.update(view, observer.lag);
  expect(published).toMatchObject({ state: 'waiting', reason: { code: 'tapBehind' } });
  const { replica } = await connectionView(view, CONNECTED, observer, () => null);
  expect(replica?.lagMs).toBeGreaterThanOrEqual(1_000);
  expect(observer.lastKnown()?.inSyncAtMs).toBeLessThanOrEqual(Date.now() - 999);

  leader.inform(txn);
  await expect.poll(() => observer.replica()).not.toBeNull();
  news.update(view, observer.lag);
  expect(published).toMatchObject({ state: 'on', reason: null });
});
