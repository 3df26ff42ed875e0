// @module-tag ci
import { once } from 'node:events';
import { ZooKeeper } from '@vivarium/client';
import type { DeclaredEnsemble } from '@vivarium/config';
import {
  type ActivityPage,
  type AuditPage,
  type Fault,
  type JobList,
  type JobResult,
  type JobView,
  KEY_HEADER,
  type ServerMessage,
  type UndoResult,
  UPLOAD_TYPE,
  type UploadResult,
} from '@vivarium/contract';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { WebSocket } from 'ws';
import { until } from '../../../../../e2e/harness/until.ts';
import type { TeamLogin } from '../../../src/auth/login/team-login.ts';
import { Asker } from '../../asker.ts';
import { type Sent, send } from '../../send.ts';
import { declared, line, signedIn, TestSettings } from './team.ts';
import { startTeamPage, type TeamPage } from './team-page.ts';

const API = '/api/c/pay';
const WHY = { reviewed: true, reason: 'Tidy up', ticket: 'OPS-1' };
const LINES = [
  line('admin', ['local:ada', 'token:root'], ['*']),
  line('editor', ['local:ed', 'local:edna', 'local:leaver', 'token:ci'], ['*']),
  line('editor', ['local:mira', 'local:max'], ['*'], ['/pay/config']),
  line('viewer', ['local:vic'], ['*']),
];
const ensembles = (writes: Partial<DeclaredEnsemble['writes']> = {}): DeclaredEnsemble[] => [
  declared('pay', {
    mask: ['/pay/secrets', '/pay/config/bak', '/other/demoted'],
    writes: { ...declared('pay').writes, isReasonRequired: true, approval: 'subtree', ...writes },
  }),
];
const team = new TestSettings(ensembles(), LINES);
let page: TeamPage;
let login: TeamLogin;
let zk: ZooKeeper;
let ada: Asker;
let ed: Asker;
let edna: Asker;
let mira: Asker;
let max: Asker;
let vic: Asker;

beforeAll(async () => {
  page = await startTeamPage(team);
  login = page.server.shared.login as TeamLogin;
  const as = (name: string): Asker => page.as(signedIn(`local:${name}`));
  [ada, ed, edna, mira, max, vic] = [as('ada'), as('ed'), as('edna'), as('mira'), as('max'), as('vic')];
  zk = new ZooKeeper(page.member);
  await zk.connect();
  await make('/pay', '/pay/config', '/pay/secrets', '/pay/secrets/db', '/src', '/src/a', '/src/b', '/other');
});
afterEach(() => {
  team.change({ ensembles: ensembles() });
  team.grant(LINES);
});
afterAll(async () => {
  await zk.close();
  await page.close();
});

async function make(...paths: string[]): Promise<void> {
  await Promise.all(paths.map((path) => zk.create(path, 'value')));
}
const exists = async (path: string): Promise<boolean> => (await zk.exists(path)) !== null;
const codeOf = (sent: Sent): string => sent.json<Partial<Fault>>().code ?? 'ok';
const action = (who: Asker, verb: string, id: string, more: object = {}): Promise<Sent> =>
  who.post(`${API}/jobs/${verb}`, { id, ...more });
const records = async (query: string) => (await ada.get(`${API}/audit?${query}`)).json<AuditPage>().records;
const withToken = async (name: string): Promise<Asker> =>
  Asker.of(page.base, { authorization: `Bearer ${await login.tokens.add(name, 3_600_000)}` });

/** Polls a job until it has ended or waits for approval. */
function settled(id: string, isHeldEnough = true): Promise<JobView> {
  return until(`job ${id} settles`, async () => {
    const { job } = (await ada.get(`${API}/jobs/one?id=${id}`)).json<JobResult>();
    return (job.endedAtMs !== null || (isHeldEnough && job.fault?.code === 'APPROVAL_NEEDED')) && job;
  });
}
const ended = (id: string): Promise<JobView> => settled(id, false);

async function copy(who: Asker, path: string, target: string, kind = 'copy'): Promise<string> {
  const { id } = await who.start(`${API}/bulk/copy`, { kind, path, target, guard: WHY });
  await settled(id);
  return id;
}

async function cancelled(who: Asker, path: string, target: string): Promise<string> {
  const id = await copy(who, path, target);
  await action(who, 'cancel', id);
  await ended(id);
  return id;
}

async function approved(who: Asker, id: string): Promise<JobView> {
  expect((await settled(id)).state).toBe('waiting');
  expect(codeOf(await action(who, 'approve', id))).toBe('ok');
  return ended(id);
}

async function undo(who: Asker, id: string): Promise<string> {
  return (await who.post(`${API}/undo`, { id, guard: WHY })).json<UndoResult>().job as string;
}

/** Returns what Activity says about the writes and jobs of a person, oldest first. */
async function activityOf(who: string) {
  const query = `who=${who}&from=${Date.now() - 3_000_000}&to=${Date.now() + 60_000}`;
  const { entries } = (await ada.get(`${API}/activity?${query}`)).json<ActivityPage>();
  return entries.flatMap((entry) =>
    entry.kind === 'event' && entry.facts.what === 'written' ? [entry.facts] : [],
  );
}

describe('resuming and cancelling', () => {
  it('needs the right reveal to resume a copy of masked values, and records their use', async () => {
    const id = await cancelled(ada, '/pay/secrets', '/pay/config/bak');
    const refused = await action(mira, 'resume', id, { guard: WHY });
    expect(refused.json<Fault>()).toMatchObject({ code: 'NO_RIGHT', about: 'reveal' });
    expect(await exists('/pay/config/bak')).toBe(false);
    await action(await withToken('root'), 'resume', id, { guard: WHY });
    expect((await approved(ed, id)).state).toBe('done');
    expect((await records('op=use-masked')).map(({ who }) => who)).toEqual(['token:root']);
  });

  it('names who rejected a request, in the audit log and to the requester', async () => {
    const withdrawn = await cancelled(ed, '/src', '/withdrawn');
    const id = await copy(ed, '/src', '/rejected');
    expect(codeOf(await action(edna, 'cancel', id))).toBe('ok');
    await ended(id);
    const seen = async (each: string) => (await ed.get(`${API}/jobs/one?id=${each}`)).json<JobResult>().job;
    expect(await seen(id)).toMatchObject({ state: 'cancelled', rejectedBy: 'edna' });
    expect((await seen(withdrawn)).rejectedBy).toBeUndefined();
    expect(codeOf(await action(ada, 'approve', id))).toBe('NOT_FOUND');
    const recordsOf = async (job: string) =>
      (await records('')).flatMap((each) => (each.job === job ? [[each.who, each.op, each.outcome]] : []));
    await expect
      .poll(() => recordsOf(id))
      .toEqual([
        ['edna', 'reject', 'ok'],
        ['ed', 'copy', 'rejected'],
      ]);
    expect(await recordsOf(withdrawn)).toEqual([['ed', 'copy', 'cancelled']]);
  });

  it('needs the right on the paths of the job', async () => {
    const id = await copy(ed, '/src', '/other/theirs');
    for (const who of [mira, vic]) expect(codeOf(await action(who, 'cancel', id))).toBe('NO_RIGHT');
    expect(codeOf(await action(edna, 'cancel', id))).toBe('ok');
    await ended(id);
    expect(codeOf(await action(mira, 'resume', id, { guard: WHY }))).toBe('NO_RIGHT');
    expect(await ended(id)).toMatchObject({ who: 'ed', state: 'cancelled' });
  });

  it('needs the reason and the confirmation of the person who resumes', async () => {
    const id = await cancelled(ed, '/src', '/other/resumed');
    for (const who of [ed, edna]) expect(codeOf(await action(who, 'resume', id))).toBe('REASON_NEEDED');
    team.change({ ensembles: ensembles({ mode: 'review', isReasonRequired: false }) });
    expect(codeOf(await action(edna, 'resume', id))).toBe('REVIEW_NEEDED');
    team.change({ ensembles: ensembles({ mode: 'locked' }) });
    expect(codeOf(await action(edna, 'resume', id, { guard: WHY }))).toBe('LOCKED');
    team.change({ ensembles: ensembles() });
    await action(edna, 'resume', id, { guard: { ...WHY, reason: 'Finish it' } });
    expect((await approved(ed, id)).state).toBe('done');
    const [written] = await records('path=/other/resumed&kind=write');
    expect(written).toMatchObject({ who: 'edna', reason: 'Finish it' });
  });

  it('resumes a job once if two people ask at the same time', async () => {
    const id = await cancelled(ed, '/src', '/other/twice');
    const answers = await Promise.all([ed, edna].map((who) => action(who, 'resume', id, { guard: WHY })));
    expect(answers.map(codeOf).sort()).toEqual(['JOB_ENDED', 'ok']);
    await action(ada, 'cancel', id);
  });
});

describe('an approved job', () => {
  it('is dated at its latest approval in Activity, the audit log and the list of jobs', async () => {
    const id = await cancelled(ed, '/src', '/other/dated');
    await action(ed, 'resume', id, { guard: WHY });
    const requested = await settled(id);
    const runs = async () => (await records('kind=job')).filter(({ job }) => job === id);
    const requestedAt = (await runs())[0]?.at ?? '';
    await until('the clock advances', () => Date.now() > Date.parse(requestedAt) + 5);
    const job = await approved(edna, id);
    const at = (await records('op=approve')).find((record) => record.job === id)?.at ?? '';
    expect(await runs()).toMatchObject([{ at: requestedAt, approvedAt: at }, { outcome: 'cancelled' }]);
    expect((await runs())[1]).not.toHaveProperty('approvedAt');
    expect(job.startedAtMs).toBe(requested.startedAtMs);
    expect(job.approvedAtMs).toBeGreaterThan(requested.startedAtMs);
    const query = `grouped=true&from=0&to=${Date.now() + 60_000}`;
    const { entries } = (await ada.get(`${API}/activity?${query}`)).json<ActivityPage>();
    const listed = entries.filter(
      (each) => each.kind === 'event' && each.facts.what === 'written' && each.job === id,
    );
    expect(listed).toMatchObject([{ atMs: Date.parse(at) }]);
  });
});

it('leaves an editor’s own edits out of the events if the audit log lists them', async () => {
  for (const [who, path] of [
    [ed, '/other/by-ed'],
    [edna, '/other/by-edna'],
  ] as const)
    expect(
      codeOf(await who.post(`${API}/shell`, { session: null, line: `create ${path}`, guard: WHY })),
    ).toBe('ok');
  const listed = async (more: string) => {
    const query = `grouped=true&text=/other/by-&from=0&to=${Date.now() + 60_000}${more}`;
    const { entries } = (await ed.get(`${API}/activity?${query}`)).json<ActivityPage>();
    return entries.map((each) => (each.kind === 'write' ? each.write.who : 'who' in each && each.who));
  };
  await until('both edits are listed', async () => (await listed('')).join() === 'ed,edna');
  expect(await listed('&others=true')).toEqual(['edna']);
});

describe('a job whose author has lost a right', () => {
  async function expectRefused(id: string, target: string): Promise<void> {
    expect((await approved(ed, id)).fault?.code).toBe('NO_RIGHT');
    expect(await exists(target)).toBe(false);
  }

  it('does not run after its token was removed', async () => {
    const id = await copy(await withToken('ci'), '/src', '/other/removed');
    await login.tokens.remove('ci');
    await expectRefused(id, '/other/removed');
  });

  it('does not run after its token was replaced', async () => {
    const id = await copy(await withToken('ci'), '/src', '/other/replaced');
    await withToken('ci');
    await expectRefused(id, '/other/replaced');
  });

  it('does not run after its account was removed', async () => {
    const form = { name: 'leaver', password: 'correct horse battery' };
    await login.accounts.setPassword(form.name, form.password);
    const { headers, text } = await send(`${page.base}/sign-in`, {
      method: 'POST',
      headers: { origin: page.base, 'content-type': 'application/x-www-form-urlencoded' },
      body: new URLSearchParams(form).toString(),
    });
    const leaver = Asker.of(page.base, {
      cookie: String(headers['set-cookie']).split(';', 1)[0] ?? '',
      [KEY_HEADER]: /data-key="([\w-]+)"/.exec(text)?.[1] ?? '',
      origin: page.base,
    });
    const id = await copy(leaver, '/src', '/other/left');
    await login.accounts.remove('leaver');
    await expectRefused(id, '/other/left');
  });

  it('does not copy masked values after its admin became an editor', async () => {
    const id = await copy(await withToken('root'), '/pay/secrets', '/other/demoted');
    team.grant([line('admin', ['local:ada'], ['*']), line('editor', ['token:root', 'local:ed'], ['*'])]);
    await expectRefused(id, '/other/demoted');
  });

  it('stops copying when its source becomes masked', async () => {
    await make('/many', ...Array.from({ length: 70 }, (_, index) => `/many/n${index + 10}`));
    const id = await copy(edna, '/many', '/other/many', 'move');
    const stop = page.server.shared.audit.listen(({ kind }) => {
      if (kind === 'write')
        team.change({ ensembles: ensembles().map((each) => ({ ...each, mask: ['/many'] })) });
    });
    expect((await approved(ed, id)).fault).toMatchObject({ code: 'NO_RIGHT', about: 'reveal' });
    stop();
    expect([await exists('/other/many/n10'), await exists('/other/many/n79')]).toEqual([true, false]);
  });

  it('does not copy values that were masked while it waited', async () => {
    const id = await copy(edna, '/src', '/other/masked');
    team.change({ ensembles: ensembles().map((each) => ({ ...each, mask: ['/src/a'] })) });
    await expectRefused(id, '/other/masked');
  });
});

describe('approval', () => {
  async function importInto(target: string): Promise<string> {
    const headers = { ...mira.headers, 'content-type': UPLOAD_TYPE };
    const sent = await send(`${page.base}${API}/transfer/upload`, {
      method: 'POST',
      headers,
      body: 'k1: 1\n',
    });
    const { upload } = sent.json<UploadResult>();
    const plan = await ended((await mira.start(`${API}/transfer/import-plan`, { upload, target })).id);
    const { id } = await mira.start(`${API}/transfer/import`, { plan: plan.id, overwrite: true, guard: WHY });
    await settled(id);
    return id;
  }

  it('of an import depends on its target alone', async () => {
    const id = await importInto('/pay/config');
    await zk.setData('/other', 'unrelated');
    expect(await approved(max, id)).toMatchObject({ state: 'done', path: '/pay/config' });
    expect(await exists('/pay/config/k1')).toBe(true);
    expect(await activityOf('mira')).toEqual([{ what: 'written', op: 'import', path: '/pay/config' }]);
    expect((await records('op=approve'))[0]).toMatchObject({ who: 'max', path: '/pay/config' });
  });

  it('of an import does not cover a znode that was written while it waited', async () => {
    await zk.create('/pay/config/waits');
    await zk.create('/pay/config/waits/k1', 'shown');
    const id = await importInto('/pay/config/waits');
    await zk.setData('/pay/config/waits/k1', 'theirs');
    expect(await approved(max, id)).toMatchObject({ state: 'failed', fault: { code: 'SUBTREE_CHANGED' } });
    expect(Buffer.from((await zk.getData('/pay/config/waits/k1')).data ?? []).toString()).toBe('theirs');
  });

  it('of a copy needs the right on the target, and of a move also on the source', async () => {
    expect((await approved(max, await copy(mira, '/src', '/pay/config/copy'))).state).toBe('done');
    const move = await copy(ed, '/src', '/pay/config/moved', 'move');
    expect(codeOf(await action(max, 'approve', move))).toBe('NO_RIGHT');
    await action(ed, 'cancel', move);
  });

  it('is needed to undo writes to a subtree, and Activity says what the undo did', async () => {
    const copied = await approved(ada, await copy(ed, '/src', '/pay/config/u'));
    const deletes = await undo(max, copied.id);
    expect(await settled(deletes)).toMatchObject({ state: 'waiting', path: '/pay/config/u' });
    expect(codeOf(await action(max, 'approve', deletes))).toBe('OWN_PLAN');
    expect((await approved(mira, deletes)).state).toBe('done');
    expect(await exists('/pay/config/u')).toBe(false);
    expect((await approved(mira, await undo(max, deletes))).state).toBe('done');
    expect(await exists('/pay/config/u/b')).toBe(true);
    const facts = { what: 'written', op: 'undo', path: '/pay/config/u' };
    expect(await activityOf('max')).toEqual([
      { ...facts, effect: 'delete' },
      { ...facts, effect: 'create' },
    ]);
  });

  it('of an undone move needs the right on both subtrees', async () => {
    await make('/from', '/from/a');
    const moved = await approved(ada, await copy(ed, '/from', '/pay/config/to', 'move'));
    expect(codeOf(await mira.post(`${API}/undo`, { id: moved.id, guard: WHY }))).toBe('NO_RIGHT');
    const id = await undo(ed, moved.id);
    await settled(id);
    expect(codeOf(await action(mira, 'approve', id))).toBe('NO_RIGHT');
    team.grant([...LINES, line('editor', ['local:mira'], ['*'], ['/from'])]);
    expect((await approved(mira, id)).state).toBe('done');
    expect([await exists('/from/a'), await exists('/pay/config/to')]).toEqual([true, false]);
  });

  it('by a token counts unless the file demands a person', async () => {
    const [ci, root] = [await withToken('ci'), await withToken('root')];
    expect((await approved(ci, await copy(ed, '/src', '/other/by-token'))).state).toBe('done');
    team.change({ ensembles: ensembles({ approver: 'person' }) });
    const id = await copy(root, '/src', '/other/by-person');
    expect(codeOf(await action(ci, 'approve', id))).toBe('PERSON_NEEDED');
    expect(codeOf(await action(root, 'approve', id, { alone: 'the site is down' }))).toBe('PERSON_NEEDED');
    expect((await approved(edna, id)).state).toBe('done');
  });
});

describe('jobs of others', () => {
  const search = async (who: Asker, query: string): Promise<string> => {
    const body = { under: '/src', query, in: ['data'], as: 'text', matchCase: true };
    return (await ended((await who.start(`${API}/bulk/search`, body)).id)).id;
  };
  const listed = async (who: Asker): Promise<string[]> =>
    (await who.get(`${API}/jobs`)).json<JobList>().jobs.map(({ id }) => id);

  it('are hidden from viewers, and from editors outside their paths', async () => {
    const own = await search(vic, 'harmless');
    const secret = await search(ada, 'SEKRET');
    const inside = await cancelled(ed, '/src', '/pay/config/seen');
    const exported = (await ended((await ed.start(`${API}/transfer/export`, { path: '/src' })).id)).id;
    expect(await listed(vic)).toEqual([own]);
    const among = async (who: Asker) =>
      (await listed(who)).filter((id) => [secret, inside, exported].includes(id));
    expect(await among(mira)).toEqual([inside]);
    expect(await among(edna)).toEqual([inside, exported]);
    expect(await among(ada)).toEqual([secret, inside, exported]);
    for (const route of ['one', 'items'])
      expect(codeOf(await vic.get(`${API}/jobs/${route}?id=${secret}`))).toBe('NO_RIGHT');
    expect(codeOf(await action(edna, 'cancel', secret))).toBe('NO_RIGHT');
    expect((await mira.get(`${API}/jobs/file?id=${exported}`)).status).toBe(403);
    expect((await edna.get(`${API}/jobs/file?id=${exported}`)).status).toBe(200);
  });

  it('reach a page neither in the first message, nor later, nor after a reconnect', async () => {
    async function heard(since: object, meanwhile: () => Promise<string>): Promise<string[]> {
      const socket = new WebSocket(`${page.base.replace('http', 'ws')}${API}/stream`, {
        headers: vic.headers,
      });
      const texts: string[] = [];
      socket.on('message', (data) => texts.push(String(data)));
      await once(socket, 'open');
      const { ticket } = (await vic.post('/api/ticket', {})).json<{ ticket: string }>();
      socket.send(JSON.stringify({ type: 'hello', ticket, ...since }));
      await once(socket, 'message');
      const last = await meanwhile();
      while (!texts.some((text) => text.includes(last))) await once(socket, 'message');
      socket.close();
      return texts;
    }
    await search(ada, 'SEKRET-before');
    let own = '';
    const live = await heard({}, async () => {
      await search(ada, 'SEKRET-meanwhile');
      own = await search(vic, 'harmless');
      return own;
    });
    const { stream, seq } = JSON.parse(live[0] ?? '') as ServerMessage & { type: 'reset' };
    const missed = await heard({ since: { stream, seq } }, async () => own);
    expect([...live, ...missed].filter((text) => text.includes('SEKRET'))).toEqual([]);
  });
});

describe('single writes', () => {
  const shell = (who: Asker, text: string, session: string | null = null): Promise<Sent> =>
    who.post(`${API}/shell`, { session, line: text, guard: WHY });
  const create = (who: Asker, path: string): Promise<Sent> =>
    who.post(`${API}/tree/create`, { path, data: '', kind: 'persistent-sequential', guard: WHY });

  it('refuse a sequential name beside the allowed path', async () => {
    expect(codeOf(await create(mira, '/pay/config'))).toBe('NO_RIGHT');
    expect(codeOf(await shell(mira, 'create -s /pay/config hi'))).toBe('NO_RIGHT');
    expect((await zk.getChildren('/pay')).children.sort()).toEqual(['config', 'secrets']);
  });

  it('record a sequential znode under the name that it got', async () => {
    await make('/pay/config/queue');
    const made = ['/pay/config/queue/n-0000000000', '/pay/config/queue/0000000001'];
    expect(codeOf(await create(mira, '/pay/config/queue/n-'))).toBe('ok');
    expect(codeOf(await shell(mira, 'create -s /pay/config/queue/ hi'))).toBe('ok');
    const pathsAt = async (path: string) => (await records(`path=${path}`)).map((record) => record.path);
    expect(await pathsAt('/pay/config/queue')).toEqual(made.toReversed());
    for (const path of made) expect(await pathsAt(path)).toEqual([path]);
    expect(await pathsAt('/pay/config/queue/n-0000000007')).toEqual([]);
    expect((await activityOf('mira')).slice(-2).map(({ path }) => path)).toEqual(made);
  });

  it('record nothing for a shell command that is not valid', async () => {
    const before = await records('who=ada&kind=write');
    const { session } = (await shell(ada, 'create /pay/config/../q')).json<{ session: string }>();
    for (const text of ['redo 0', 'create -c -e /q', 'setquota -n 0 /src']) await shell(ada, text, session);
    expect(await records('who=ada&kind=write')).toEqual(before);
  });

  it('use the current token in a shell that an earlier token opened', async () => {
    const { session } = (await shell(await withToken('ci'), 'ls /')).json<{ session: string }>();
    await shell(await withToken('ci'), 'create /other/renewed', session);
    expect(await exists('/other/renewed')).toBe(true);
  });
});
