// @module-tag ci
import type { AlertSuppression, AlertsView, HealthView } from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { until } from '../../../../../e2e/harness/until.ts';
import { checkTeam } from '../../../src/team/check-team.ts';
import { create, type ServedFile, serveFile } from './team-server.ts';

const YAML = `ensembles:
  - { name: prod, connect: MEMBER }
  - { name: dev, connect: MEMBER, watch: { backgroundReads: false } }
access:
  - { role: admin, to: token:root, on: '*' }
  - { role: viewer, to: token:guest, on: '*' }
alerts:
  rules:
    - { when: no-leader, for: 1s }
    - { when: slow-disk, enabled: false, on: prod }
    - { when: no-approval, enabled: false }
    - { when: lag, for: 2h }
    - { when: open-files, limit: 99 }
`;
let served: ServedFile;

const post = async (route: string, body: object, token = 'root'): Promise<number> =>
  (await served.as(token).post(`/api/c/prod/${route}`, body)).status;
const alertsOf = async (ensemble = 'prod'): Promise<AlertsView> =>
  (await served.as('guest').get(`/api/c/${ensemble}/alerts`)).json<AlertsView>();
const listed = async (kind: AlertSuppression['kind'], ensemble = 'prod'): Promise<AlertSuppression[]> =>
  (await alertsOf(ensemble)).suppressions.filter((each) => each.kind === kind);
const findingOf = async (rule: string) =>
  (await served.as('root').get('/api/c/prod/health'))
    .json<HealthView>()
    .findings.find((each) => each.rule === rule);

beforeAll(async () => {
  served = await serveFile(YAML, ['root', 'guest']);
  expect(await create(served.as('root'), 'prod', '/connected')).toBe('ok');
});
afterAll(() => served?.close());

it.each<[AlertSuppression['kind'], string, object[]]>([
  ['disabled', 'prod', [{ rule: 'fsync' }, { rule: 'no-approval' }]],
  ['disabled', 'dev', [{ rule: 'no-approval' }]],
  ['delay', 'prod', [{ rule: 'lag', forMs: 7_200_000, defaultMs: 60_000 }]],
  ['limit', 'prod', [{ rule: 'open-files', limit: 99, defaultLimit: 85 }]],
  ['backgroundOff', 'prod', []],
  ['backgroundOff', 'dev', [{}]],
])(
  'lists the suppressions of the kind %s that the configuration sets for %s',
  async (kind, ensemble, expected) => {
    expect(await listed(kind, ensemble)).toMatchObject(expected);
  },
);

it('prints the rules that are off in vivarium check, whether a file or variables turn them off', async () => {
  const env = {
    VIVARIUM_ENSEMBLES_0_NAME: 'prod',
    VIVARIUM_ENSEMBLES_0_CONNECT: '127.0.0.1:1',
    VIVARIUM_LOGIN_LOCAL: 'true',
    VIVARIUM_ALERTS_RULES_0_WHEN: 'lag',
    VIVARIUM_ALERTS_RULES_0_ENABLED: 'false',
  };
  const offIn = async (source: Parameters<typeof checkTeam>[0]) =>
    (await checkTeam(source)).guards?.flatMap((line) => /that are off: (.*)/.exec(line)?.[1] ?? []);
  expect(await offIn(served.file)).toEqual(['fsync, no-approval', 'no-approval']);
  expect(await offIn({ env })).toEqual(['lag']);
});

it('lists a forgotten application until its alerts are resumed', async () => {
  for (const path of [
    '/solr',
    '/solr/live_nodes',
    '/solr/collections',
    '/solr/overseer_elect',
    '/solr/overseer',
  ])
    await create(served.as('root'), 'prod', path);
  const { applications } = await until('the application is found', async () => {
    await post('health/check', {});
    const list = (await served.as('root').get('/api/c/prod/applications')).json<{
      applications: { id: string; root: string }[];
    }>();
    return list.applications.some(({ root }) => root === '/solr') && list;
  });
  const id = applications.find(({ root }) => root === '/solr')?.id;
  const isForgotten = async () =>
    (await served.as('root').get(`/api/c/prod/applications/details?id=${id}`)).json<{
      isForgotten: boolean;
    }>().isForgotten;
  expect(await post('applications/forget', { id })).toBe(200);
  expect([await listed('forgotten'), await isForgotten()]).toEqual([[{ kind: 'forgotten', id }], true]);
  expect(await post('applications/unforget', { id }, 'guest')).toBe(403);
  expect(await post('applications/unforget', { id })).toBe(200);
  expect([await listed('forgotten'), await isForgotten()]).toEqual([[], false]);
  expect(await post('applications/unforget', { id })).toBe(404);
});

it('lists a mute after its problem has ended and after a restart, until it is removed', async () => {
  await served.member.stop();
  const { id } = await until('the outage is found', () => findingOf('no-leader'));
  expect(await post('health/mute', { id, reason: 'maintenance', forMs: 3_600_000 })).toBe(200);
  await served.member.start();
  await until('the outage has ended', async () => (await findingOf('no-leader')) === undefined);
  await served.restart();
  await create(served.as('root'), 'prod', '/again');
  const [muted] = await listed('mute');
  expect(muted).toMatchObject({ id, rule: 'no-leader', mute: { reason: 'maintenance', who: 'token:root' } });
  const atMs = muted?.kind === 'mute' ? muted.mute.atMs : 0;
  expect(await post('health/unmute', { id, atMs: atMs + 1 })).toBe(404);
  expect(await post('health/unmute', { id, atMs })).toBe(200);
  expect(await listed('mute')).toEqual([]);
}, 60_000);
