import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BulkReader, OPEN_ACL, ZooKeeper } from '@vivarium/client';
import { UPLOAD_TYPE, type UploadResult } from '@vivarium/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readSource } from '../../../../cli/src/index.ts';
import { countOf } from '../../asker.ts';
import { declared, line, signedIn, TestSettings } from '../../auth/access/team.ts';
import { startTeamPage } from '../../auth/access/team-page.ts';

async function start() {
  const page = await startTeamPage(
    new TestSettings(
      [declared('here', { mask: ['/app/secret'] })],
      [line('editor', ['local:eve'], ['here'])],
    ),
  );
  const zk = new ZooKeeper(page.member);
  const dir = mkdtempSync(join(tmpdir(), 'vivarium-reads-'));
  onTestFinished(async () => {
    vi.restoreAllMocks();
    await zk.close();
    await page.close();
    rmSync(dir, { recursive: true });
  });
  const eve = page.as(signedIn('local:eve'));
  const plan = async (path: string, options = {}) => {
    const { file, isDirectory } = await readSource(path, '/');
    const sent = await fetch(`${page.base}/api/transfer/upload${isDirectory ? '?packed=folder' : ''}`, {
      method: 'POST',
      headers: { ...eve.headers, 'content-type': UPLOAD_TYPE },
      body: file as never,
    });
    const { upload } = (await sent.json()) as UploadResult;
    return eve.run('/api/transfer/import-plan', { upload, target: '/app', ...options });
  };
  return { zk, dir, eve, plan };
}

it('previews a directory without reading the ACLs of files that stay as they are', async () => {
  const { zk, dir, plan } = await start();
  mkdirSync(join(dir, 'many'));
  const names = ['changed', 'secret', ...Array.from({ length: 200 }, (_, at) => `many/${at}`)];
  await Promise.all(['/app', '/app/many'].map((path) => zk.create(path)));
  await Promise.all(names.map((name) => zk.create(`/app/${name}`, name === 'changed' ? 'old' : name)));
  for (const name of [...names, 'new']) writeFileSync(join(dir, name), name);
  const readAcl = vi.spyOn(BulkReader.prototype, 'acl');

  const preview = await plan(dir);

  expect(['create', 'change', 'same'].map((name) => countOf(preview, name))).toEqual([1, 2, 200]);
  // A masked value counts as changed, so its plan must not depend on whether it is equal.
  const paths = new Set(readAcl.mock.calls.flat());
  expect([...paths].sort()).toEqual(['/', '/app', '/app/changed', '/app/many', '/app/secret']);
});

it.each([
  { name: 'that was to be a directory', data: '', hadChild: false, acl: undefined },
  { name: 'that has had a child', data: 'value', hadChild: true, acl: undefined },
  {
    name: 'whose chosen ACL has auth',
    data: 'value',
    hadChild: false,
    acl: [{ scheme: 'auth', id: '', perms: 31 }],
  },
])('removes the temporary ACL entry from an unchanged leaf $name', async ({ data, hadChild, acl }) => {
  const { zk, dir, eve, plan } = await start();
  await zk.create('/app');
  const mark = { scheme: 'digest', id: 'vivarium-unfinished:hash', perms: 31 };
  await zk.create('/app/leaf', data, { acl: [...OPEN_ACL, mark] });
  if (hadChild) {
    await zk.create('/app/leaf/child');
    await zk.delete('/app/leaf/child');
  }
  writeFileSync(join(dir, 'leaf'), data);

  await eve.run('/api/transfer/import', { plan: (await plan(dir, { acl })).id, overwrite: true });

  expect((await zk.getACL('/app/leaf')).acl).toEqual(OPEN_ACL);
});

it('notices an edited ACL in an export, although the stat of its znode is unchanged', async () => {
  const { zk, dir, plan } = await start();
  await zk.create('/app', 'value');
  const { czxid, aversion, ctime } = (await zk.getData('/app')).stat;
  const stat = { czxid: `0x${czxid.toString(16)}`, ctimeMs: ctime, aversion };
  const file = join(dir, 'app.jsonl');
  const lines = [{ path: '/app', text: 'value', acl: ['world:anyone:r'], stat }, { end: true }];
  writeFileSync(file, lines.map((each) => JSON.stringify(each)).join('\n'));

  const preview = await plan(file);

  expect([countOf(preview, 'same'), countOf(preview, 'aclIgnored')]).toEqual([1, 1]);
});

it('compresses a large file only if the upload leaves the machine', async () => {
  const { dir } = await start();
  writeFileSync(join(dir, 'large'), 'x'.repeat(100_000));
  expect((await readSource(dir, '/')).file.length).toBeLessThan(1_000);
  expect((await readSource(dir, '/', { isLocal: true })).file.length).toBeGreaterThan(100_000);
});
