import { createHash } from 'node:crypto';
import { OPEN_ACL, ZooKeeper } from '@vivarium/client';
import {
  type AuditRecord,
  type Fault,
  type JobResult,
  type JobView,
  type NodeView,
  UPLOAD_TYPE,
  type UploadResult,
} from '@vivarium/contract';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Asker } from '../../asker.ts';
import { send } from '../../send.ts';
import { declared, line, signedIn, TestSettings } from './team.ts';
import { startTeamPage, type TeamPage } from './team-page.ts';

const API = '/api/c/pay';
const HASH = createHash('sha1').update('ann:secret').digest('base64');
const GUESSES = { right: HASH, wrong: createHash('sha1').update('ann:guess').digest('base64') };
const PEOPLE = [
  ['vic', false],
  ['mira', false],
  ['ed', true],
] as const;

let page: TeamPage;
const as = (name: string): Asker => page.as(signedIn(`local:${name}`));
const aclWith = (hash: string) => [
  { scheme: 'digest', id: `ann:${hash}`, perms: 31 },
  { scheme: 'ip', id: '127.0.0.1', perms: 31 },
];

beforeAll(async () => {
  const lines = [
    line('editor', ['local:ed'], ['*']),
    line('editor', ['local:mira'], ['*'], ['/elsewhere', '/app/mine', '/open/mine']),
    line('admin', ['local:ada'], ['*'], ['/elsewhere']),
    line('viewer', ['local:vic'], ['*']),
  ];
  const writes = { mode: null, protect: [], isReasonRequired: false, approval: 'subtree' } as const;
  page = await startTeamPage(new TestSettings([declared('pay'), declared('strict', { writes })], lines));
  const zk = new ZooKeeper(page.member);
  await zk.connect();
  await zk.create('/app', 'v', { acl: aclWith(HASH) });
  await zk.create('/open', 'v', { acl: [...aclWith(HASH), ...OPEN_ACL] });
  await zk.create('/plain', 'v');
  await zk.create('/elsewhere');
  for (const [name, hash] of Object.entries(GUESSES))
    await zk.create(`/elsewhere/${name}`, 'v', { acl: aclWith(hash) });
  await zk.close();
});
afterAll(() => page.close());

async function ended(name: string, route: string, body: object, api = API): Promise<JobView> {
  const { id } = (await as(name).post(`${api}/${route}`, body)).json<JobResult>().job;
  const job = async () => (await as(name).get(`${api}/jobs/one?id=${id}`)).json<JobResult>().job;
  await expect.poll(async () => (await job()).state).not.toBe('running');
  return job();
}

it.each(PEOPLE)('shows %s the hash in an ACL only with the right to change it: %s', async (name, isShown) => {
  const answers = [
    await as(name).get(`${API}/tree/node?path=/app`),
    await as(name).get(`${API}/tree/access?path=/app`),
    await as(name).post(`${API}/shell`, { session: null, line: 'getAcl /app' }),
    await as(name).post(`${API}/shell`, { session: null, line: 'getAcl -s /app' }),
  ];
  for (const { text } of answers) expect(text).toContain(isShown ? `ann:${HASH}` : 'ann:x');
});

it.each(PEOPLE.slice(1))(
  'exports the hash for %s only with the right to change it: %s',
  async (name, isShown) => {
    const { id, state, counts } = await ended(name, 'transfer/export', { path: '/app' });
    expect(state).toBe('done');
    expect((await as(name).get(`${API}/jobs/file?id=${id}`)).text).toContain(isShown ? HASH : 'ann:x');
    expect(new Map(counts).get('hashless')).toBe(isShown ? undefined : 1);
  },
);

/** Runs a job that only reads, and returns what its author learns from it. */
async function findings(name: string, route: string, body: object) {
  const { id, counts } = await ended(name, route, body);
  const pages = ['items', 'plan'].map(
    async (part) => (await as(name).get(`${API}/jobs/${part}?id=${id}`)).text,
  );
  return { counts, pages: (await Promise.all(pages)).join().replaceAll(id, '') };
}

async function uploadOf(name: string, path: string, api = API): Promise<string> {
  const { id } = await ended('ed', 'transfer/export', { path });
  const { text: body } = await as('ed').get(`${API}/jobs/file?id=${id}`);
  const headers = { ...as(name).headers, 'content-type': UPLOAD_TYPE };
  const sent = await send(`${page.base}${api}/transfer/upload`, { method: 'POST', headers, body });
  return sent.json<UploadResult>().upload;
}

/** Previews the import of `/elsewhere/GUESS`, which has the guessed hash in its ACL. */
async function importPreview(name: string, guess: string, target: string, keepAcls: boolean) {
  const upload = await uploadOf(name, `/elsewhere/${guess}`);
  return findings(name, 'transfer/import-plan', { upload, target, keepAcls });
}

const WAYS_TO_GUESS = {
  'an import of its ACL': (name: string, guess: string) => importPreview(name, guess, '/app', false),
  'an import of a child': (name: string, guess: string) => importPreview(name, guess, '/app/new', true),
  'a change of its ACL': (name: string, guess: 'right' | 'wrong') =>
    findings(name, 'bulk/acl-plan', { path: '/app', acl: aclWith(GUESSES[guess]) }),
  'a comparison': (name: string, guess: string) =>
    findings(name, 'transfer/compare', { path: '/app', otherPath: `/elsewhere/${guess}` }),
};

it.each(Object.entries(WAYS_TO_GUESS))(
  'confirms a guessed hash through %s only to those who may see it',
  async (_, tryAs) => {
    expect(await tryAs('mira', 'right')).toEqual(await tryAs('mira', 'wrong'));
    expect(await tryAs('ed', 'right')).not.toEqual(await tryAs('ed', 'wrong'));
  },
);

it.each(PEOPLE.slice(1))(
  'lets %s copy a hash to a znode of their own only if they may see it: %s',
  async (name, isShown) => {
    const target = `/elsewhere/copy-of-${name}`;
    const { fault } = await ended(name, 'bulk/copy', { kind: 'copy', path: '/app', target });
    expect(fault?.code).toBe(isShown ? undefined : 'HASH_HIDDEN');
    expect((await as(name).get(`${API}/tree/node?path=${target}`)).text.includes(HASH)).toBe(isShown);
  },
);

it.each(PEOPLE.slice(1))(
  'lets %s apply a compared ACL only if they may see its hash: %s',
  async (name, isShown) => {
    const { id } = await ended(name, 'transfer/compare', { path: '/elsewhere', otherPath: '/app' });
    const answer = await as(name).post(`${API}/transfer/choose-differences`, {
      id,
      paths: ['/elsewhere'],
      withAcls: true,
    });
    expect(answer.json()).toMatchObject(
      isShown ? { root: '/elsewhere' } : { code: 'HASH_HIDDEN', about: '/app' },
    );
  },
);

it("refuses to carry out somebody else's preview that copies a hidden hash", async () => {
  const copy = { kind: 'copy', path: '/app', target: '/elsewhere/previewed' };
  const { id } = await ended('ed', 'bulk/copy-plan', copy);
  const answer = await as('mira').post(`${API}/bulk/copy`, { ...copy, plan: id });
  expect(answer.json()).toMatchObject({ code: 'HASH_HIDDEN', about: '/app' });
});

it.each([
  ['creates a znode with a hash', '/app', '/elsewhere/imported', false, 'NO_RIGHT'],
  ['gives a znode a hash', '/app', '/elsewhere/wrong', false, 'NO_RIGHT'],
  ['keeps the ACL', '/app', '/elsewhere/wrong', true, undefined],
  ['only inherits a hash', '/plain', '/elsewhere/wrong/child', true, undefined],
])("decides about somebody else's import preview that %s", async (_, source, target, keepAcls, code) => {
  const upload = await uploadOf('ed', source);
  const { id: plan } = await ended('ed', 'transfer/import-plan', { upload, target, keepAcls });
  const codeFor = async (name: string) =>
    (await as(name).post(`${API}/transfer/import`, { plan, overwrite: true, dryRun: true })).json<Fault>()
      .code;
  expect([await codeFor('mira'), await codeFor('ed'), await codeFor('ada')]).toEqual([
    code,
    undefined,
    undefined,
  ]);
});

it.each([
  ['/elsewhere/resumed', true],
  ['/elsewhere/wrong', false],
])("refuses to resume somebody else's canceled import of a hash to %s", async (target, overwrite) => {
  const api = '/api/c/strict';
  const upload = await uploadOf('ed', '/app', api);
  const body = { upload, target, keepAcls: false };
  const { id: plan } = await ended('ed', 'transfer/import-plan', body, api);
  const started = await as('ed').post(`${api}/transfer/import`, { plan, overwrite });
  const { id } = started.json<JobResult>().job;
  await as('mira').post(`${api}/jobs/cancel`, { id });
  const job = async () => (await as('ed').get(`${api}/jobs/one?id=${id}`)).json<JobResult>().job;
  await expect.poll(async () => (await job()).canResume).toBe(true);
  expect((await as('mira').post(`${api}/jobs/resume`, { id })).json()).toMatchObject({ code: 'NO_RIGHT' });
  expect((await as('ed').post(`${api}/jobs/resume`, { id })).json()).toMatchObject({ job: { id } });
});

it('names the target of an import preview in the audit log', async () => {
  const upload = await uploadOf('ed', '/app');
  const { id } = await ended('ed', 'transfer/import-plan', { upload, target: '/elsewhere/audited' });
  const { records } = (await as('ed').get(`${API}/audit?op=importPlan`)).json<{ records: AuditRecord[] }>();
  expect(records.find(({ job }) => job === id)?.path).toBe('/elsewhere/audited');
});

it('lets no new znode inherit a hash that its author may not see', async () => {
  const create = { path: '/app/mine', data: '', kind: 'persistent' };
  expect((await as('mira').get(`${API}/tree/inherited-acl?parent=/app`)).json()).toMatchObject({ acl: [] });
  expect((await as('mira').post(`${API}/tree/create`, create)).json()).toMatchObject({ code: 'ACL_NEEDED' });
  for (const parent of ['/app', '/open']) {
    const copy = { kind: 'copy', path: '/elsewhere/wrong', target: `${parent}/mine/child` };
    expect(Object.fromEntries((await ended('mira', 'bulk/copy-plan', copy)).counts)).toMatchObject({
      create: 0,
      aclNeeded: 1,
    });
    const { id } = await ended('ed', 'bulk/copy-plan', copy);
    const answer = await as('mira').post(`${API}/bulk/copy`, { ...copy, plan: id });
    expect(answer.json()).toMatchObject({ code: 'HASH_HIDDEN', about: parent });
  }
  const own = await as('mira').post(`${API}/tree/create`, { ...create, acl: aclWith(GUESSES.wrong) });
  expect(own.json()).toMatchObject({ path: '/app/mine' });
});

it('shows the checksum of an ACL in the audit log only to those who may see its hashes', async () => {
  const { czxid } = (await as('ed').get(`${API}/tree/node?path=/app`)).json<NodeView>().stat;
  await as('ed').post(`${API}/tree/acl`, { path: '/app', acl: aclWith(HASH), aversion: 0, czxid });
  const recordFor = async (name: string) => {
    const { records } = (await as(name).get(`${API}/audit`)).json<{ records: AuditRecord[] }>();
    return records.find(({ op, path }) => op === 'setACL' && path === '/app');
  };
  expect(await recordFor('ed')).toMatchObject({ newSha256: expect.any(String) });
  expect(await recordFor('ada')).toMatchObject({ oldSha256: null, newSha256: null });
});

it('says that it did not compare a hash, also beside another difference', async () => {
  const { pages } = await findings('mira', 'transfer/compare', {
    path: '/app',
    otherPath: '/elsewhere/right',
  });
  expect(pages).toMatch(/"what":"uncompared"[^}]*"detail":"HASH_HIDDEN"/);
  const other = await findings('mira', 'transfer/compare', { path: '/app', otherPath: '/app/mine' });
  expect(other.pages).toContain('"detail":"data HASH_HIDDEN"');
});

it('does not call an ACL wider because its hash is hidden', async () => {
  const { counts } = await ended('vic', 'bulk/acl-plan', { path: '/elsewhere/right', acl: aclWith(HASH) });
  for (const each of [counts, (await importPreview('mira', 'right', '/app', false)).counts])
    expect(Object.fromEntries(each)).toSatisfy(({ change, wider }) => change === 1 && !wider);
});
