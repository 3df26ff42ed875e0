// @module-tag ci
import {
  type AuditPage,
  type ChildrenPage,
  type Fault,
  type JobView,
  type NodeView,
  type PastChanges,
  RECIPE_KINDS,
  type RecipeView,
  type RecognisedApplications,
  type Since,
  type TicketResult,
  type UploadResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { until } from '../../../../../../e2e/harness/until.ts';
import { writeBackup } from '../../../../../../packages/backups/test/written-backup.ts';
import type { Asker } from '../../../asker.ts';
import { MARKER, MASKS, MarkedTree, RECIPES, SECRET } from './marked-tree.ts';
import { type MaskedTeam, PATIENTLY, startMaskedTeam, type Who } from './masked-team.ts';
import {
  ACL_WITH_HASHES,
  LOGIN,
  moveSecret,
  plantSecrets,
  SECRET_PATHS,
  secretsIn,
  VISIBLE,
} from './planted-secrets.ts';
import { uncoveredRoutes } from './route-coverage.ts';
import type { Schema } from './route-requests.ts';
import { Page } from './stream-page.ts';
import { ALL_ROUTES, Sweep } from './sweep.ts';

const UNPRIVILEGED = ['viewer', 'editor'] as const;
const MARKED_KINDS = ['druid', 'flink', 'hbase', 'hdfs', 'pulsar', 'solr'];
const guard = { reviewed: true };

let team: MaskedTeam;
let tree: MarkedTree;
let move: string;
/** A past moment with only the recipes, which is small enough for the outline to name them, and one with everything. */
const moments: string[] = [];
/** Answers, jobs and pages from before the masks were set. */
let before: { routes: string[]; applications: string[]; jobs: JobView[]; pages: Page[]; since: Since };

const hasField = (name: string) =>
  ALL_ROUTES.filter(([, { query, body }]) => ((query ?? body) as Schema | undefined)?.properties?.[name]);
const markedRoutes = ({ answers }: Sweep): string[] =>
  [...new Set(answers.filter(({ text }) => tree.traceIn(text) !== null).map(({ route }) => route))].sort();
const applications = async () =>
  (await team.as('viewer').get('/api/applications')).json<RecognisedApplications>().applications;
const markedKinds = async () =>
  (await applications())
    .flatMap(({ facts }) => (JSON.stringify(facts).includes(MARKER) ? facts.kind : []))
    .sort();
const rewrite = () => team.zk.setData(SECRET, MARKER);

beforeAll(async () => {
  team = await startMaskedTeam(
    { what: 'roleTaken', path: '/svc/election', name: MARKER, how: null },
    { login: LOGIN },
  );
  tree = new MarkedTree(team.zk);
  await tree.plantRecipes();
  moments.push(await team.now());
  await tree.plantApplications();
  await plantSecrets(tree);
  moments.push(await team.now());
  move = await moveSecret(team);

  // A request is answered from the previous update if the next one is slow.
  await until('the applications are read', async () => (await markedKinds()).length >= MARKED_KINDS.length);

  // Read everything once without masks. That fills the caches, and shows that the requests reach the marker.
  const sweep = new Sweep(team, tree, 'viewer', moments, { paths: SECRET_PATHS });
  for (const [key, route] of hasField('at')) if (route.right === 'view') await sweep.route(key, route);
  const pages = await Promise.all(UNPRIVILEGED.map((who) => Page.open(team.as(who))));
  await vi.waitFor(async () => {
    await rewrite();
    // On a slow machine, Health has had the time for a finding that quotes the marker too.
    for (const page of pages)
      expect(page.marked(tree).filter((kind) => kind !== 'health')).toEqual([
        'notices',
        'outline',
        'recipe',
        'znode',
      ]);
  }, PATIENTLY);
  const editor = team.as('editor');
  const search = { under: '/vault', query: 'sek', in: ['data'], as: 'text', matchCase: true };
  const reset = pages[0]?.messages[0];
  before = {
    routes: markedRoutes(sweep),
    applications: await markedKinds(),
    jobs: [
      await editor.run('/api/bulk/search', search),
      await editor.run('/api/transfer/export', { path: '/vault' }),
      await editor.run('/api/transfer/export', { path: '/vault', format: 'zip' }),
    ],
    pages,
    since: {
      stream: reset?.type === 'reset' ? reset.stream : '',
      seq: reset?.type === 'reset' ? reset.seq : 0,
    },
  };
  team.mask(MASKS);
  // Messages that were on their way when the masks changed come before the reset.
  for (const { messages } of pages) {
    const lastReset = (): number => messages.findLastIndex(({ type }) => type === 'reset');
    await vi.waitUntil(() => lastReset() > 0, PATIENTLY);
    messages.splice(0, lastReset());
  }
});
afterAll(() => team.close());

describe('a marker in masked znodes', () => {
  it('is visible before the masks are set', () => {
    expect(before.routes).toEqual(
      expect.arrayContaining([
        'GET /api/applications',
        'GET /api/applications/details',
        'GET /api/applications/processes',
        'GET /api/applications/units',
        'GET /api/past/outline',
        'GET /api/recipes',
        'GET /api/recipes/found',
        'GET /api/tree/node',
      ]),
    );
    expect(before.applications).toEqual(MARKED_KINDS);
  });

  it('is in no message of an open, a new or a resumed stream', async () => {
    const pages = [
      await Page.open(team.as('viewer')),
      await Page.open(team.as('editor'), before.since),
      ...before.pages,
    ];
    const kinds = ['notices', 'outline', 'recipe', 'znode'];
    await vi.waitFor(async () => {
      await rewrite();
      for (const { changes } of pages) {
        expect(changes.map(({ kind }) => kind)).toEqual(expect.arrayContaining(kinds));
        expect(changes).toContainEqual(expect.objectContaining({ change: 'stat', path: SECRET }));
        expect(JSON.stringify(changes)).toContain('"holder":"');
      }
    }, PATIENTLY);
    for (const { messages, changes } of pages) {
      expect(tree.traceIn(JSON.stringify(messages))).toBeNull();
      const notices = changes.flatMap((change) => (change.kind === 'notices' ? change.notices : []));
      expect(notices.find(({ facts }) => facts.what === 'roleTaken')?.facts).toMatchObject({
        isMasked: true,
      });
    }
  });

  it('is shown as masked in znodes, recipes and applications', async () => {
    const viewer = team.as('viewer');
    for (const at of ['', `&at=${moments[0]}`]) {
      const node = (await viewer.get(`/api/tree/node?path=${SECRET}${at}`)).json<NodeView>();
      expect(node).toMatchObject({ data: '', isMasked: true, stat: { dataLength: MARKER.length } });
      const kinds: string[] = [];
      for (const path of RECIPES) {
        const sent = await viewer.get(`/api/recipes?path=${path}${at}`);
        kinds.push(sent.json<RecipeView>().facts.kind);
        expect(sent.text).toContain('"isMasked":true');
      }
      expect(kinds).toEqual(RECIPE_KINDS);
    }
    const masked = (await applications()).filter(({ facts }) =>
      JSON.stringify(facts).includes('"isMasked":true'),
    );
    expect(masked.map(({ facts }) => facts.kind).sort()).toEqual(
      [...before.applications, 'kafka', 'yarn'].sort(),
    );
  });

  // This comes before the sweeps, which start so many jobs that the older ones are dropped.
  it('is not in the results of jobs that ran before the masks were set', async () => {
    const editor = team.as('editor');
    const [search, exported, packed] = before.jobs;
    const { ticket } = (await editor.post('/api/ticket', {})).json<TicketResult>();
    for (const url of [
      `/api/jobs/items?id=${search?.id}`,
      `/api/jobs/file?id=${exported?.id}&ticket=${ticket}`,
      `/api/jobs/file?id=${packed?.id}`,
    ])
      expect((await editor.get(url)).json<Fault>()).toMatchObject({ code: 'NO_RIGHT', about: 'reveal' });
  });

  it('is not in a ZIP export, which names it as left out', async () => {
    const editor = team.as('editor');
    const { id } = await editor.run('/api/transfer/export', { path: '/vault', format: 'zip' });
    const { status, text } = await editor.get(`/api/jobs/file?id=${id}`);
    // The names in an archive are not compressed.
    expect([status, text.includes('vault/'), text.includes('vault/pin')]).toEqual([200, true, false]);
    expect(await editor.items(id)).toContainEqual(
      expect.objectContaining({ path: SECRET, detail: 'MASKED' }),
    );
  });

  it.each(Object.keys(VISIBLE) as Who[])(
    'and other secrets are in the answers of all routes to the %s only as far as the role allows',
    { timeout: 900_000 },
    (who) => expectOnlyVisible(who, who !== 'viewer'),
  );

  // The editor sends over 60,000 requests.
  it('is in no answer to any request of the editor', { tags: ['release'], timeout: 1_800_000 }, () =>
    expectOnlyVisible('editor', false),
  );

  async function expectOnlyVisible(who: Who, isBrief: boolean): Promise<void> {
    const page = await Page.open(team.onlooker(who));
    const options = { paths: SECRET_PATHS, ids: [move], acl: ACL_WITH_HASHES, isBrief };
    const sweep = new Sweep(team, tree, who, moments, options);
    await sweep.run();
    expect(page.changes.length).toBeGreaterThan(0);
    sweep.answers.push({
      route: 'GET /api/stream',
      fields: {},
      status: 200,
      text: JSON.stringify(page.messages),
    });
    const found = sweep.answers.flatMap(({ route, fields, text }) =>
      secretsIn(tree, text).map(([kind, around]) => ({ kind, route, fields, around })),
    );
    const leaks = found.filter(({ kind }) => !VISIBLE[who].includes(kind));
    expect(Object.fromEntries(leaks.map((leak) => [`${leak.kind} in ${leak.route}`, leak]))).toEqual({});
    // This proves that the requests reach each secret.
    expect([...new Set(found.map(({ kind }) => kind))].sort()).toEqual(VISIBLE[who]);
    expect(uncoveredRoutes(who, sweep.answers)).toEqual([]);
    for (const { messages } of before.pages) expect(tree.traceIn(JSON.stringify(messages))).toBeNull();
  }

  it('is found by an admin who reveals it', async () => {
    // The audit log has the marker only after a write through the dashboard.
    const admin = team.as('admin');
    const { czxid, version } = (await admin.get(`/api/tree/node?path=${SECRET}`)).json<NodeView>().stat;
    const saved = await admin.post('/api/tree/set', {
      path: SECRET,
      data: btoa(MARKER),
      czxid,
      version,
      guard: { ...guard, overwriteMasked: true },
    });
    expect(saved.status, saved.text).toBe(200);
    const sweep = new Sweep(team, tree, 'admin', moments);
    const routes = [...hasField('reveal'), ...ALL_ROUTES.filter(([key]) => key === 'GET /api/audit')];
    for (const [key, route] of routes) await sweep.route(key, route);
    expect(markedRoutes(sweep)).toEqual([
      'GET /api/audit',
      'GET /api/changes',
      'GET /api/history',
      'GET /api/tree/node',
    ]);
    const values = `/api/undo/values?id=${saved.json<{ undo: { id: string } }>().undo.id}&path=${SECRET}`;
    // The sweep has signed in so often that the first session has ended.
    expect((await team.as('admin').get(values)).json()).toEqual({
      data: { change: 'data', withheld: 'masked' },
      acl: null,
    });
    expect((await team.as('viewer').get(`${values}&reveal=true`)).status).toBe(403);
    expect((await team.as('admin').get(`${values}&reveal=true`)).text).toContain(btoa(MARKER));
  });
});

describe('a guess of a masked value', () => {
  const outcomeOf = async (asker: Asker, { id, counts }: JobView) => ({
    counts,
    items: await asker.items(id),
  });
  async function planOf(asker: Asker, pin: string): Promise<JobView> {
    const { upload } = (await asker.upload(`pin: ${pin}\n`)).json<UploadResult>();
    return asker.run('/api/transfer/import-plan', { upload, target: '/vault' });
  }

  it('gets the same import plan and import, whether it is right or wrong', async () => {
    const editor = team.as('editor');
    const outcomes = [];
    for (const guess of [MARKER, 'sekret-x8']) {
      const plan = await planOf(editor, guess);
      const run = await editor.run('/api/transfer/import', { plan: plan.id, overwrite: false, guard });
      outcomes.push([await outcomeOf(editor, plan), await outcomeOf(editor, run)]);
    }
    expect(outcomes[0]).toEqual(outcomes[1]);
    expect(outcomes[0]?.[0]?.items).toMatchObject([{ what: 'change', path: SECRET, detail: 'MASKED' }]);
  });

  it('is not replaced or listed in a plan, even for an admin whose search finds it', async () => {
    const admin = team.as('admin');
    const asked = { under: SECRET, query: 'sekret', in: ['data'], as: 'text', matchCase: true };
    const request = { search: (await admin.run('/api/bulk/search', asked)).id, replacement: 'x' };
    const plan = await admin.run('/api/bulk/replace-plan', request);
    expect(Object.fromEntries(plan.counts)).toMatchObject({ change: 0, masked: 1 });
    expect(await admin.rows(plan.id)).toEqual([]);
    const editor = team.as('editor');
    expect((await editor.post('/api/bulk/replace-plan', request)).status).toBe(403);
    expect((await editor.post('/api/bulk/replace', { plan: plan.id, guard })).status).toBe(403);
    expect((await admin.run('/api/bulk/replace', { plan: plan.id, guard })).fault?.code).toBe('PARTLY_DONE');
  });

  it('is neither shown nor changed by the plan of an edit', async () => {
    const editor = team.as('editor');
    const plan = await editor.run('/api/bulk/edit-plan', {
      edits: [{ path: SECRET, data: '', czxid: '0x1', version: 0 }],
    });
    expect(await editor.rows(plan.id)).toEqual([
      { op: 'none', what: 'failed', path: SECRET, detail: 'MASKED', warnings: [] },
    ]);
  });

  it('is in no job or stream message of an editor, when an admin replaces it', async () => {
    const [admin, editor] = [team.as('admin'), team.as('editor')];
    const query = 'rotated-password';
    await team.zk.create('/rotated', query);
    const open = await Page.open(team.as('editor'));
    const reset = await until('the stream begins', () => open.messages.find((each) => each.type === 'reset'));
    const search = await admin.run('/api/bulk/search', {
      under: '/rotated',
      query,
      in: ['data'],
      as: 'text',
      matchCase: true,
    });
    const plan = await admin.run('/api/bulk/replace-plan', { search: search.id, replacement: 'x' });
    const job = await admin.run('/api/bulk/replace', { plan: plan.id, guard });
    expect([job.query, (await editor.job(job.id)).query]).toEqual([query, null]);
    const resumed = await Page.open(team.as('editor'), { stream: reset.stream, seq: reset.seq });
    for (const page of [open, resumed, await Page.open(team.as('editor'))]) {
      await until('the job is on the stream', () => JSON.stringify(page.messages).includes(job.id));
      expect(JSON.stringify(page.messages)).not.toContain(`"query":"${query}"`);
    }
    const answers = [await editor.get('/api/jobs'), await editor.get('/api/audit')];
    for (const { id } of [search, plan, job]) {
      for (const route of ['one', 'items', 'plan'])
        answers.push(await editor.get(`/api/jobs/${route}?id=${id}`));
      for (const route of ['cancel', 'approve'])
        answers.push(await editor.post(`/api/jobs/${route}`, { id }));
      expect((await editor.post('/api/jobs/resume', { id })).status).toBe(403);
    }
    expect(answers.map(({ text }) => text).join()).not.toContain(query);
  });

  it('is compared for an admin, and that is recorded', async () => {
    const admin = team.as('admin');
    expect(await admin.items((await planOf(admin, MARKER)).id)).toEqual([]);
    const { records } = (await admin.get('/api/audit?op=use-masked')).json<AuditPage>();
    expect(records[0]).toMatchObject({ who: 'admin', path: '/vault' });
  });

  it('counts as a change in a comparison and a restore plan, even if it is right', async () => {
    await Promise.all([tree.plant('/vault/past/guessed'), tree.plant('/vault/past/untouched')]);
    const at = await team.now();
    await team.zk.setData('/vault/past/guessed', MARKER);
    const query = `path=/vault/past&at=${at}`;
    const later = `${query}&with=${await team.now()}`;
    const editor = team.as('editor');
    expect((await editor.get(`/api/past/changes?${later}`)).json<PastChanges>().changed).toBe(1);
    const { rows } = (await editor.get(`/api/past/children?${later}`)).json<ChildrenPage>();
    expect(rows.map(({ since }) => since?.what)).toEqual(['changed', 'same']);
    const { id, digest } = await editor.run('/api/past/restore-plan', {
      path: '/vault/past',
      at,
      below: true,
    });
    expect((await editor.rows(id)).flatMap(({ op, path }) => (op === 'change' ? path : []))).toEqual([
      '/vault/past/guessed',
    ]);
    const { counts } = await editor.run('/api/past/restore', {
      path: '/vault/past',
      at,
      below: true,
      digest,
      guard,
    });
    expect(Object.fromEntries(counts)).toMatchObject({ changed: 1, same: 2, failed: 0 });
  });

  it("cannot be tested against the digest of the tree, or the hashes in one's audit records", async () => {
    const editor = team.as('editor');
    expect((await editor.get('/api/words?member=1&word=hash')).json<Fault>()).toMatchObject({
      about: 'reveal',
    });
    const { records } = (await editor.get('/api/audit?op=setData&path=/vault/past')).json<AuditPage>();
    expect(records).toMatchObject([{ oldSha256: null, newSha256: null, isMasked: true }]);
  });
});

it('applies the masks to a backup, and compares it with the replica by content', async () => {
  const id = await writeBackup(team.backups, { '/vault': '', [SECRET]: MARKER, '/only-then': '' });
  const at = `backup:${id}`;
  const admin = team.as('admin');
  const node = (await admin.get(`/api/tree/node?path=${SECRET}&at=${at}`)).json<NodeView>();
  expect(node).toMatchObject({ data: '', isMasked: true });
  const listOf = async (path: string) =>
    (await admin.get(`/api/past/changes?path=${path}&at=${at}`)).json<PastChanges>().list;
  expect(await listOf(SECRET)).toContainEqual({ path: SECRET, what: 'changed', nodes: 1 });
  expect(await listOf('/only-then')).toEqual([{ path: '/only-then', what: 'removed', nodes: 1 }]);
  const refused = await team.as('editor').get(`/api/tree/node?path=/&at=${at}`);
  expect(refused.json<Fault>()).toMatchObject({ code: 'NO_RIGHT', about: 'backup' });
});

it('shows values again when their mask is removed', async () => {
  team.mask(['/vault']);
  const viewer = team.as('viewer');
  for (const url of [
    '/api/recipes?path=/conf/app.json',
    `/api/applications?at=${moments[1]}`,
    '/api/applications',
  ]) {
    const { text } = await viewer.get(url);
    expect([url, text.includes(MARKER), text.includes('isMasked')]).toEqual([url, true, false]);
  }
});
