// @module-tag ci
import type {
  AuditPage,
  Fault,
  JobResult,
  JobView,
  NodeView,
  UndoResult,
  UndoView,
  UploadResult,
} from '@vivarium/contract';
import { isWithin, movedPath } from '@vivarium/jute';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { Random } from '../../../../../../packages/engine/test/fuzz/random.ts';
import { declaredPaths, findUnmatched } from '../../../../src/writes/guard/unmatched-paths.ts';
import { type Asker, countOf } from '../../../asker.ts';
import { type MaskedTeam, startMaskedTeam } from './masked-team.ts';

const guard = { reviewed: true };
const confirmed = { ...guard, unmask: true };
const SECRET = 'hunter-two';
const ENDS = ['', '/a', '/a/x', '/a/y', '/b', '/b/x'];

let team: MaskedTeam;
let admin: Asker;
let viewer: Asker;

beforeAll(async () => {
  team = await startMaskedTeam({ what: 'roleTaken', path: '/election', name: 'one', how: null });
  admin = team.as('admin');
  viewer = team.as('viewer');
});
afterAll(() => team.close());

/** Creates znodes, and returns a moment at which the dashboard has them. */
async function plant(nodes: Record<string, string>): Promise<string> {
  for (const [path, data] of Object.entries(nodes)) await team.zk.create(path, data);
  return team.now();
}

async function visibleSecrets(paths: readonly string[]): Promise<string[]> {
  const visible: string[] = [];
  for (const path of paths)
    if ((await viewer.get(`/api/tree/node?path=${path}`)).json<NodeView>().data === btoa(SECRET))
      visible.push(path);
  return visible;
}

const warned = async ({ id }: Pick<JobView, 'id'>): Promise<string[]> =>
  (await admin.rows(id, 'unmasked')).map(({ path }) => path).sort();

async function audited(top: string): Promise<string[]> {
  const { records } = (await admin.get('/api/audit?op=unmask')).json<AuditPage>();
  return records.flatMap(({ path }) => (path !== null && isWithin(path, top) ? path : []));
}

/** Starts a job, and returns the error of the request or of the job; null if it succeeds. */
async function faultOf(route: string, body: object, asker = admin): Promise<Fault | null> {
  const sent = await asker.post(route, body);
  return sent.status === 200 ? (await asker.until(sent.json<JobResult>().job.id)).fault : sent.json<Fault>();
}

it('hides the values of a service that is added under a mask with a *, and keeps them under it', async () => {
  team.mask(['/star/*/secrets']);
  const paths = ['/star/new/secrets/db', '/star/new/plain', '/star/new/deep/secrets'];
  const parents = { '/star': '', '/star/new': '', '/star/new/secrets': '', '/star/new/deep': '' };
  await plant({ ...parents, ...Object.fromEntries(paths.map((path) => [path, SECRET])) });
  expect(await visibleSecrets(paths)).toEqual(paths.slice(1));
  const search = await viewer.run('/api/bulk/search', {
    under: '/star',
    query: SECRET,
    in: ['data'],
    as: 'text',
    matchCase: true,
  });
  expect([countOf(search, 'data'), countOf(search, 'hidden')]).toEqual([2, 1]);
  const moved = async (kind: string, target: string) =>
    (await faultOf('/api/bulk/copy', { kind, path: '/star/new', target, guard: confirmed }))?.code;
  expect(await moved('copy', '/star-copy')).toBe('MASK_NEEDED');
  expect(await moved('move', '/star-moved')).toBe('MASK_NEEDED');
  expect(await moved('move', '/star/renamed')).toBeUndefined();
  expect(await visibleSecrets(['/star/renamed/secrets/db'])).toEqual([]);
  const found = await findUnmatched(
    team.zk,
    declaredPaths('mask', ['/star/*/secrets', '/star/*/secret', '/none/*'], '/'),
  );
  expect(found.map(({ path }) => path)).toEqual(['/star/*/secret', '/none/*']);
});

it('refuses exactly those generated copies and moves that expose a value, and names a mask that suffices', async () => {
  const random = new Random(128);
  const outcomes = new Set<boolean>();
  for (let each = 0; each < 16; each += 1) {
    const [top, path, target] = [`/case${each}`, `/case${each}/from`, `/case${each}/to`];
    const masks = [path + random.pick(ENDS), target + random.pick([...ENDS, '/other'])];
    const secrets = ENDS.map((end) => path + end).filter(
      (node) => isWithin(node, masks[0] ?? '') && random.pick([true, true, false]),
    );
    team.mask(masks);
    const values = ENDS.map((end) => [path + end, secrets.includes(path + end) ? SECRET : '']);
    await plant({
      [top]: '',
      ...Object.fromEntries(values),
      [`${path}/plain`]: masks[0] === path ? '' : 'x',
    });
    const request = { kind: random.pick(['copy', 'move']), path, target };
    const scope = each % 4 === 3 ? { paths: [`${path}/a`] } : {};
    const copies = secrets
      .filter((node) => isWithin(node, scope.paths?.[0] ?? path))
      .map((node) => movedPath(node, path, target));
    const exposed = copies.filter((node) => !isWithin(node, masks[1] ?? '')).sort();
    // A script may start the job without a preview.
    const plan = each % 4 === 0 ? null : await admin.run('/api/bulk/copy-plan', { ...request, ...scope });
    if (plan !== null) expect(await warned(plan), masks.join(' ')).toEqual(exposed);
    const start = () => faultOf('/api/bulk/copy', { ...request, plan: plan?.id, guard: confirmed });
    const fault = await start();
    expect(fault?.code, masks.join(' ')).toBe(exposed.length === 0 ? undefined : 'MASK_NEEDED');
    if (fault !== null) {
      expect(await team.zk.exists(target)).toBeNull();
      team.mask([...masks, ...(fault.about ?? '').split(', ')]);
      expect(await start()).toBeNull();
    }
    expect([await visibleSecrets(copies), await audited(top)]).toEqual([[], []]);
    outcomes.add(fault === null);
  }
  expect(outcomes.size).toBe(2);
});

it('neither counts nor audits a masked value whose row is not selected', async () => {
  team.mask(['/ticks/key']);
  await plant({ '/ticks': '', '/ticks/key': SECRET });
  const request = { kind: 'copy', path: '/ticks', target: '/ticks2' };
  const { id } = await admin.run('/api/bulk/copy-plan', request);
  const ticks = { subtrees: [{ path: '/ticks2/key', isTicked: false }] };
  const { job } = (await admin.post('/api/jobs/ticked', { id, ticks })).json<{ job: JobView }>();
  expect(countOf(job, 'unmasked')).toBe(0);
  await admin.run('/api/bulk/copy', { ...request, plan: id, ticks, guard });
  expect([await visibleSecrets(['/ticks2/key']), await audited('/ticks2')]).toEqual([[], []]);
});

it('does not carry out a plan that lacks the warning because the mask is newer', async () => {
  await plant({ '/late': SECRET });
  const request = { kind: 'copy', path: '/late', target: '/late2' };
  const { id } = await admin.run('/api/bulk/copy-plan', request);
  team.mask(['/late']);
  const fault = await faultOf('/api/bulk/copy', { ...request, plan: id, guard });
  expect([fault?.code, await team.zk.exists('/late2')]).toEqual(['MASK_NEEDED', null]);
});

describe('a value that was moved under a mask', () => {
  async function hide(path: string): Promise<{ at: string; id: string }> {
    team.mask([`${path}-masked`]);
    const at = await plant({ [path]: '', [`${path}/key`]: SECRET });
    const move = await admin.run('/api/bulk/copy', { kind: 'move', path, target: `${path}-masked`, guard });
    expect(await warned(move)).toEqual([]);
    await team.now();
    return { at, id: move.id };
  }

  it('is restored to its old path only with a confirmation', async () => {
    const { at } = await hide('/restored');
    const request = { path: '/restored', at, below: true };
    const plan = await admin.run('/api/past/restore-plan', request);
    expect(Object.fromEntries(plan.counts).unmasked).toBe(1);
    const restore = { ...request, digest: plan.digest, guard };
    for (const body of [restore, { ...restore, plan: plan.id }])
      expect(await faultOf('/api/past/restore', body)).toMatchObject({
        code: 'UNMASKS',
        about: '/restored/key',
      });
    const byEditor = await faultOf('/api/past/restore', { ...restore, guard: confirmed }, team.as('editor'));
    expect([byEditor?.about, await team.zk.exists('/restored')]).toEqual(['reveal', null]);
    await admin.run('/api/past/restore', { ...restore, plan: plan.id, guard: confirmed });
    for (const paths of [
      await warned(plan),
      await visibleSecrets(['/restored/key']),
      await audited('/restored'),
    ])
      expect(paths).toEqual(['/restored/key']);
  });

  it('is moved back by an undo only with a confirmation', async () => {
    const { id } = await hide('/undone');
    expect((await admin.get(`/api/undo?id=${id}`)).json<UndoView>().unmasked).toBe(1);
    expect((await admin.post('/api/undo', { id, guard })).json()).toMatchObject({ code: 'UNMASKS' });
    const { job } = (await admin.post('/api/undo', { id, guard: confirmed })).json<UndoResult>();
    const undo = await admin.until(job ?? '');
    for (const paths of [await warned(undo), await visibleSecrets(['/undone/key']), await audited('/undone')])
      expect(paths).toEqual(['/undone/key']);
  });
});

describe('an import of masked values', () => {
  async function chosenUpload(top: string): Promise<string> {
    team.mask([`${top}/from`]);
    await plant({
      [top]: '',
      [`${top}/from`]: '',
      [`${top}/from/new`]: SECRET,
      [`${top}/from/old`]: SECRET,
      [`${top}/to`]: '',
      [`${top}/to/old`]: 'plain',
    });
    const { id } = await admin.run('/api/transfer/compare', { path: `${top}/to`, otherPath: `${top}/from` });
    const choice = { id, paths: [`${top}/to/new`, `${top}/to/old`], withAcls: false };
    return (await admin.post('/api/transfer/choose-differences', choice)).json<UploadResult>().upload;
  }

  it('is refused if it applies a comparison, and an editor can neither read nor run its plan', async () => {
    const plan = await admin.run('/api/transfer/import-plan', { upload: await chosenUpload('/compared') });
    const paths = ['/compared/to/new', '/compared/to/old'];
    const editor = team.as('editor');
    const { text } = await editor.get(`/api/jobs/plan?id=${plan.id}&whole=true`);
    expect([text.includes(SECRET), text.includes(btoa(SECRET))]).toEqual([false, false]);
    const request = { plan: plan.id, overwrite: true, guard };
    expect((await editor.post('/api/transfer/import', request)).status).toBe(403);
    const fault = await faultOf('/api/transfer/import', { ...request, guard: confirmed });
    expect(fault).toMatchObject({ code: 'MASK_NEEDED', about: paths.join(', ') });
    expect([await warned(plan), await visibleSecrets(paths)]).toEqual([paths, []]);
  });

  it('is refused before anybody is asked to approve it', async () => {
    await plant({ '/asked': SECRET });
    team.mask(['/asked'], {
      writes: { mode: null, protect: [], isReasonRequired: false, approval: 'subtree' },
    });
    const fault = await faultOf('/api/bulk/copy', { kind: 'copy', path: '/asked', target: '/asked2', guard });
    expect(fault?.code).toBe('MASK_NEEDED');
  });

  it.each(['jsonl', 'zip'])(
    'is refused if it puts an export in the format %s at another path',
    async (format) => {
      const path = `/${format}/导出`;
      team.mask([`${path}/key`]);
      await plant({ [`/${format}`]: '', [path]: 'plain', [`${path}/key`]: SECRET });
      const { id } = await admin.run('/api/transfer/export', { path, format });
      const file = await fetch(`${admin.base}/api/jobs/file?id=${id}`, { headers: admin.headers });
      const editor = team.as('editor');
      const { upload } = (await editor.upload(Buffer.from(await file.arrayBuffer()))).json<UploadResult>();
      const faultAt = async (target: string) => {
        const plan = await editor.run('/api/transfer/import-plan', { upload, target });
        return faultOf('/api/transfer/import', { plan: plan.id, overwrite: true, guard }, editor);
      };
      expect(await faultAt('/imported')).toMatchObject({ code: 'MASK_NEEDED', about: '/imported/key' });
      expect([await faultAt(path), await team.zk.exists('/imported')]).toEqual([null, null]);
    },
  );

  it('cannot be planned after a restart, which forgets what was masked in a comparison', async () => {
    const upload = await chosenUpload('/restarted');
    await team.restart();
    expect((await admin.post('/api/transfer/import-plan', { upload })).json()).toMatchObject({
      code: 'BAD_UPLOAD',
    });
  });
});
