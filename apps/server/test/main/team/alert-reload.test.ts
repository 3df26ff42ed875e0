// @module-tag ci
import type { AlertsView } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Receiver } from '../../health/alerts/receiver.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

let receiver: Receiver;
let served: ServedFile;

const declared = (hooks: readonly string[], rules: readonly string[]): string => `ensembles:
  - { name: prod, connect: MEMBER }
access:
  - { role: admin, to: token:root, on: '*' }
alerts:
  to: [${hooks.map((hook) => `{ webhook: "${receiver.url}/${hook}" }`).join(', ')}]
  rules: [${rules.join(', ')}]
`;
const NO_LEADER = '{ when: no-leader, for: 1s }';
const read = async () => (await served.as('root').get('/api/c/prod/alerts')).json<AlertsView>();
const received = () => receiver.received.map(({ path, body }) => `${path} ${body.state}`);

beforeAll(async () => {
  receiver = await Receiver.start();
  served = await serveFile(declared(['a', 'b'], [NO_LEADER]), ['root']);
});
afterAll(async () => {
  await served?.close();
  await receiver?.close();
});

it('changes rules and destinations without a restart, and neither loses nor repeats an active alert', async () => {
  await create(served.as('root'), 'prod', '/connected');
  await served.member.stop();
  await receiver.message(1);
  await vi.waitUntil(async () =>
    (await read()).messages[0]?.deliveries.every(({ state }) => state === 'sent'),
  );
  const { firing } = await read();
  served.events.length = 0;

  await served.reload(declared(['b', 'a'], [NO_LEADER, '{ when: fsync, limit: 200 }']));
  expect((await read()).rules.map(({ rule }) => rule).sort()).toEqual(['fsync', 'no-leader']);
  await served.reload(declared(['a'], [NO_LEADER]));
  expect(await read()).toMatchObject({ firing: [{ sinceMs: firing[0]?.sinceMs }], destinations: [{}] });
  expect(served.events.map(({ event }) => event)).toEqual(['reloaded', 'reloaded']);

  await served.reload(declared(['a', 'added'], [NO_LEADER]));
  await served.reload(declared(['a', 'added'], [NO_LEADER, '{ when: fsync, limit: 300 }']));
  await served.member.start();
  await vi.waitUntil(() => received().filter((each) => each.endsWith('resolved')).length === 2, 50_000);
  expect(received().sort()).toEqual([
    'POST /a firing',
    'POST /a resolved',
    'POST /added firing',
    'POST /added resolved',
    'POST /b firing',
  ]);
}, 60_000);
