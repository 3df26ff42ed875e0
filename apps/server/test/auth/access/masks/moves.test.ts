// @module-tag ci
import { createHash } from 'node:crypto';
import type { CreateResult, JobView, ListingView, NodeView, UndoResult } from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { Random } from '../../../../../../packages/engine/test/fuzz/random.ts';
import { type MaskedTeam, startMaskedTeam, type Who } from './masked-team.ts';

const guard = { reviewed: true };
const CASES = 6;

interface Value {
  readonly text: string;
  /** Every path that it has had, oldest first. */
  readonly paths: string[];
  /** The writes and jobs that have an undo step for it. */
  readonly ids: string[];
  /** Set if a subtree with one of its former paths was moved without it. The past of that path may be masked. */
  isLeftBehind?: boolean;
}

let team: MaskedTeam;
const values: Value[] = [];
/** The editor's exports, searches and previews from before the moves. */
const jobs: JobView[] = [];
let before: string;
const isMasked = ({ paths }: Value): boolean => /^\/(vault|later)\//.test(paths.at(-1) ?? '');
const base64 = (text: string): string => Buffer.from(text).toString('base64');
const shows = (answer: string, { text }: Pick<Value, 'text'>): boolean =>
  [text, base64(text), createHash('sha256').update(text).digest('hex')].some((form) => answer.includes(form));

async function create(who: Who, path: string, text: string): Promise<string> {
  const sent = await team
    .as(who)
    .post('/api/tree/create', { path, data: base64(text), kind: 'persistent', guard });
  return String(sent.json<CreateResult>().undo?.id);
}

async function move(path: string, target: string): Promise<string> {
  const job = await team.as('admin').run('/api/bulk/copy', { kind: 'move', path, target, guard });
  expect(job.state).toBe('done');
  return job.id;
}

async function undo(who: Who, id: string, confirmed: object = {}): Promise<number> {
  const asker = team.as(who);
  const sent = await asker.post('/api/undo', { id, guard: { ...guard, ...confirmed } });
  const { job } = sent.json<UndoResult>();
  if (job) await asker.until(job);
  return sent.status;
}

async function read(who: Who, url: string): Promise<string> {
  const { status, text } = await team.as(who).get(url);
  expect([400, 401, 429, 500], `${url}: ${text}`).not.toContain(status);
  return text;
}

/** One at a time, because a person can have only a few sessions. */
async function answersTo(urls: readonly string[]): Promise<(readonly [string, string])[]> {
  const answers: (readonly [string, string])[] = [];
  for (const url of urls) answers.push([url, await read('editor', url)]);
  return answers;
}

/** Returns the requests that can show what the old paths of a value held. */
function requestsFor({ paths, ids }: Value): string[] {
  return paths.flatMap((path) => [
    ...ids.map((id) => `/api/undo/values?path=${path}&id=${id}`),
    `/api/history?path=${path}`,
    `/api/history?path=${path}&reveal=true`,
    `/api/tree/node?path=${path}&at=${before}`,
    `/api/tree/node?path=${path}&at=${before}&reveal=true`,
    `/api/audit?path=${path}`,
  ]);
}

/** Returns, for each value, the routes that show it to the editor. */
async function routesShowing(): Promise<string[][]> {
  const editor = team.as('editor');
  const past = await editor.run('/api/transfer/export', { path: '/', at: before });
  const urls = [...jobs, past].flatMap(({ id }) =>
    ['file', 'items', 'plan'].map((of) => `/api/jobs/${of}?id=${id}`),
  );
  const common = await answersTo(urls);
  const found: string[][] = [];
  for (const value of values) {
    const asked = [...requestsFor(value), ...value.ids.map((id) => `/api/jobs/plan?id=${id}`)];
    const answers = await answersTo(asked);
    const showing = [...common, ...answers].filter(([, text]) => shows(text, value));
    found.push([...new Set(showing.map(([url]) => url.replace(/\?.*/, '')))].sort());
  }
  return found;
}

async function expectFollowed(): Promise<void> {
  const showing = await routesShowing();
  for (const [index, value] of values.entries()) {
    if (isMasked(value)) expect(showing[index], value.paths.join(' ')).toEqual([]);
    else if (value.isLeftBehind !== true)
      expect(showing[index], value.paths.join(' ')).toEqual(
        expect.arrayContaining([
          '/api/audit',
          '/api/history',
          '/api/jobs/file',
          '/api/tree/node',
          '/api/undo/values',
        ]),
      );
  }
}

beforeAll(async () => {
  team = await startMaskedTeam({ what: 'roleTaken', path: '/election', name: 'one', how: null });
  for (const path of ['/vault', '/later', '/open']) await team.zk.create(path);
  team.mask(['/vault']);
  const editor = team.as('editor');
  for (let each = 0; each < CASES; each += 1) {
    for (const path of ['', '/db', '/db/key'].map((end) => `/case${each}${end}`)) {
      const text = `value-${values.length}-of-a-test`;
      values.push({ text, paths: [path], ids: [await create('editor', path, text)] });
    }
    const path = `/case${each}`;
    jobs.push(await editor.run('/api/transfer/export', { path }));
    jobs.push(
      await editor.run('/api/bulk/search', {
        under: path,
        query: 'value',
        in: ['data'],
        as: 'text',
        matchCase: true,
      }),
    );
    jobs.push(await editor.run('/api/bulk/copy-plan', { path, target: `/copy${each}` }));
  }
  const text = 'value-that-stays';
  values.push({ text, paths: ['/stays'], ids: [await create('editor', '/stays', text)] });
  before = await team.now();
  // Fill the caches of the past tree.
  await read('editor', `/api/tree/node?path=/case0&at=${before}`);
  const random = new Random(79);
  for (let each = 0; each < CASES; each += 1) {
    const own = values.slice(3 * each, 3 * each + 3);
    for (let left = each % 3; left >= 0; left -= 1) {
      const path = random.pick(own).paths.at(-1) as string;
      const target = `${left > 0 ? '/open' : ['/vault', '/later'][each % 2]}/to${each}-${left}`;
      const id = await move(path, target);
      for (const value of own)
        value.isLeftBehind ||= value.paths.slice(0, -1).some((former) => isWithin(former, path));
      for (const { paths, ids } of own.filter(({ paths }) => isWithin(paths.at(-1) as string, path))) {
        paths.push(movedPath(paths.at(-1) as string, path, target));
        ids.push(id);
      }
    }
  }
  // A declined move must mask nothing, also once the moves are read from the audit log.
  team.mask(['/vault'], {
    writes: { mode: null, protect: [], isReasonRequired: false, approval: 'subtree' },
  });
  const admin = team.as('admin');
  const { id } = await admin.start('/api/bulk/copy', {
    kind: 'move',
    path: '/stays',
    target: '/vault/no',
    guard,
  });
  await admin.until(id, ({ fault }) => fault?.code === 'APPROVAL_NEEDED');
  await admin.post('/api/jobs/cancel', { id });
  await admin.until(id);
  await team.now();
  team.mask(['/vault', '/later']);
});

afterAll(() => team.close());

describe('a value that was moved below a mask', () => {
  it('is hidden at all its earlier paths, and unrelated values are not', async () => {
    expect(new Set(values.map(isMasked)).size).toBe(2);
    expect(values.some((value) => isMasked(value) && value.paths.length > 2)).toBe(true);
    await expectFollowed();
  });

  it.each([[[]], [['moves.json']]])('stays hidden after a restart without the files %j', async (files) => {
    await team.restart(...files);
    await team.now();
    await expectFollowed();
  });

  it('is revealed at its old path on request', async () => {
    const value = values.find(isMasked) as Value;
    for (const url of requestsFor(value)
      .slice(0, -1)
      .filter((each) => each.includes(`path=${value.paths[0]}&`))) {
      if (url.includes('reveal')) expect(shows(await read('admin', url), value), url).toBe(true);
      else expect(shows(await read('admin', url), value), url).toBe(false);
    }
    const url = `/api/undo/values?path=${value.paths[0]}&id=${value.ids[0]}&reveal=true`;
    expect(shows(await read('admin', url), value)).toBe(true);
  });

  it('cannot be brought back without the right reveal', async () => {
    const editor = team.as('editor');
    for (const { paths, ids } of values.filter(isMasked)) {
      for (const id of ids.slice(1)) expect(await undo('editor', id)).toBe(403);
      const asked = { path: String(paths[0]), at: before };
      expect((await editor.post('/api/past/restore-plan', { ...asked, below: false })).status).toBe(403);
      const { digest } = await team.as('admin').run('/api/past/restore-plan', { ...asked, below: false });
      expect((await editor.post('/api/past/restore', { ...asked, below: false, digest, guard })).status).toBe(
        403,
      );
    }
    for (const { id, path, target } of jobs.filter(({ kind }) => kind === 'copyPlan')) {
      const sent = await team
        .as('editor')
        .post('/api/bulk/copy', { kind: 'copy', path, target, plan: id, guard });
      if (sent.status === 200) await editor.until(sent.json<{ job: JobView }>().job.id);
    }
    const { id } = await team.as('editor').run('/api/transfer/export', { path: '/' });
    const tree = await read('editor', `/api/jobs/file?id=${id}`);
    expect(values.map((value) => shows(tree, value))).toEqual(values.map((value) => !isMasked(value)));
  });

  it('does not mask the next znode at its old path, or the undo of its changes', async () => {
    await create('editor', '/reused', 'the-first-value');
    await move('/reused', '/vault/reused');
    const id = await create('editor', '/reused', 'the-next-value');
    for (const url of ['/api/tree/node?path=/reused', `/api/undo/values?path=/reused&id=${id}`])
      expect(shows(await read('viewer', url), { text: 'the-next-value' }), url).toBe(true);
    const { stat } = (await team.as('editor').get('/api/tree/node?path=/reused')).json<NodeView>();
    const body = { path: '/reused', data: '', version: 0, czxid: stat.czxid, guard };
    const edit = (await team.as('editor').post('/api/tree/set', body)).json<CreateResult>();
    expect(await undo('editor', String(edit.undo?.id))).toBe(200);
  });

  it('is masked in a listing that was opened before the move', async () => {
    for (const path of ['/listed', '/listed/key']) await create('editor', path, 'a-listed-value');
    await team.now();
    const viewer = team.as('viewer');
    const open = async () => (await viewer.get('/api/children/listing?path=/listed')).json<ListingView>().id;
    const rows = async (id: string, text = '') =>
      (await viewer.get(`/api/children/rows?listing=${id}${text && `&text=${text}`}`)).json<object>();
    const id = await open();
    expect(await rows(id, 'a-listed')).toMatchObject({ matches: 1 });
    await move('/listed/key', '/vault/listed');
    expect(await rows(id, 'a-listed')).toMatchObject({ matches: 0 });
    expect(await rows(id)).toMatchObject({ rows: [{ text: null, isMasked: true }] });
    await create('editor', '/listed/key', 'the-next-value');
    await team.now();
    expect(await rows(await open())).toMatchObject({ rows: [{ text: 'the-next-value' }] });
  });

  it('blocks only the restores that would write it, also with maskSecrets', async () => {
    for (const path of ['/shop', '/shop/plain', '/shop/plain/a', '/shop/key'])
      await create('editor', path, 'old');
    const at = await team.now();
    const restore = async (path: string, below: boolean): Promise<number | string> => {
      const editor = team.as('editor');
      const { digest } = await team.as('admin').run('/api/past/restore-plan', { path, at, below });
      const sent = await editor.post('/api/past/restore', { path, at, below, digest, guard });
      return sent.status === 200
        ? (await editor.until(sent.json<{ job: JobView }>().job.id)).state
        : sent.status;
    };
    team.mask(['/vault', '/later'], { maskSecrets: true });
    onTestFinished(() => team.mask(['/vault', '/later']));
    await move('/shop/plain', '/open/plain');
    expect(await restore('/shop', true)).toBe('done');
    await team.zk.sync('/');
    expect(await team.zk.exists('/shop/plain/a')).not.toBeNull();
    await move('/shop/key', '/vault/key');
    expect(await restore('/shop', false)).toBe('done');
    expect(await restore('/shop', true)).toBe(403);
    expect(await restore('/shop/key', false)).toBe(403);
  });

  it('is followed when an admin undoes the move, in both directions', async () => {
    const isShown = async (path: string, id: string) =>
      shows(await read('viewer', `/api/undo/values?path=${path}&id=${id}`), { text: 'moved-back' });
    await create('editor', '/mistake', 'moved-back');
    const hiding = await move('/mistake', '/vault/mistake');
    expect(await isShown('/mistake', hiding)).toBe(false);
    expect(await undo('admin', hiding)).toBe(428);
    expect(await undo('admin', hiding, { unmask: true })).toBe(200);
    expect(await isShown('/mistake', hiding)).toBe(true);
    await create('admin', '/vault/out', 'moved-back');
    team.mask(['/vault', '/later', '/out']);
    const showing = await move('/vault/out', '/out');
    team.mask(['/vault', '/later']);
    expect(await isShown('/out', showing)).toBe(true);
    expect(await undo('admin', showing)).toBe(200);
    expect(await isShown('/out', showing)).toBe(false);
  });
});
