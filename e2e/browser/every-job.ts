import { OPEN_ACL } from '@vivarium/client';
import type { JobView, NodeView, UndoResult, UploadResult } from '@vivarium/contract';
import type { Asker } from '../../apps/server/test/asker.ts';

const guard = { reviewed: true };

/** The paths that `runEveryJob` uses, besides `/vault/db/password` and `/open`, which must exist. */
export const JOB_PATHS = ['/vault/copy', '/vault/moved', '/vault/imported', '/open/db'].flatMap((path) => [
  path,
  `${path}/password`,
]);

/**
 * Runs each kind of job on the masked subtree `/vault/db`, whose `password` is `secret`. Previews that would put the
 * secret below the unmasked `/open` are not carried out.
 *
 * @param now returns a moment to which a restore can return
 */
export async function runEveryJob(admin: Asker, secret: string, now: () => Promise<string>): Promise<void> {
  async function previewAndRun(
    route: string,
    request: object,
    confirm: (plan: JobView) => object = () => request,
  ) {
    const plan = await admin.run(`/api/${route}-plan`, request);
    return admin.run(`/api/${route}`, { ...confirm(plan), plan: plan.id, guard });
  }
  const uploadOf = async (route: string, body: object) =>
    (await admin.post(route, body)).json<UploadResult>().upload;
  const path = '/vault/db';

  await admin.run('/api/bulk/sizes', { under: '/' });
  await previewAndRun('bulk/acl', { path, acl: [...OPEN_ACL, { scheme: 'ip', id: '127.0.0.1', perms: 1 }] });
  await previewAndRun('bulk/copy', { kind: 'copy', path, target: '/vault/copy' });
  await previewAndRun('bulk/copy', { kind: 'move', path: '/vault/copy', target: '/vault/moved' });
  await admin.run('/api/bulk/copy-plan', { kind: 'copy', path, target: '/open/db' });

  const exported = await admin.run('/api/transfer/export', { path });
  const file = await admin.get(`/api/jobs/file?id=${exported.id}`);
  const { upload } = (await admin.upload(file.text)).json<UploadResult>();
  await previewAndRun('transfer/import', { upload, target: '/vault/imported' }, () => ({ overwrite: true }));

  const compared = await admin.run('/api/transfer/compare', { path: '/open', otherPath: '/vault' });
  const choice = { id: compared.id, paths: ['/open/db'], withAcls: false };
  await admin.run('/api/transfer/import-plan', {
    upload: await uploadOf('/api/transfer/choose-differences', choice),
  });

  // This search finds the secret, and the unmasked value that the replace then changes.
  const search = { under: '/', in: ['data'], as: 'text', matchCase: true };
  await admin.run('/api/bulk/search', { ...search, query: secret });
  const found = await admin.run('/api/bulk/search', { ...search, query: secret.slice(0, 3) });
  await previewAndRun(
    'bulk/replace',
    { search: found.id, replacement: 'new', wholeWords: false },
    () => ({}),
  );
  const { czxid, version } = (await admin.get('/api/tree/node?path=/open')).json<NodeView>().stat;
  await previewAndRun(
    'bulk/edit',
    { edits: [{ path: '/open', data: btoa('edited'), czxid, version }] },
    () => ({}),
  );

  const at = await now();
  const deleted = await previewAndRun('bulk/delete', { path: '/vault/moved' }, ({ digest }) => ({ digest }));
  await admin.until((await admin.post('/api/undo', { id: deleted.id, guard })).json<UndoResult>().job ?? '');
  await previewAndRun('bulk/cleanup', { path: '/vault', paths: ['/vault/imported'] }, () => ({}));
  const restore = { path: '/vault/imported', at, below: true };
  await previewAndRun('past/restore', restore, ({ digest }) => ({ ...restore, digest }));
}
