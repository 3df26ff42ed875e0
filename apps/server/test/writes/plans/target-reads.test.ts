import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BulkReader, ZooKeeper } from '@vivarium/client';
import { UPLOAD_TYPE, type UploadResult } from '@vivarium/contract';
import { expect, it, onTestFinished, vi } from 'vitest';
import { readSource } from '../../../../cli/src/index.ts';
import { countOf } from '../../asker.ts';
import { declared, line, signedIn, TestSettings } from '../../auth/access/team.ts';
import { startTeamPage } from '../../auth/access/team-page.ts';

it('previews a directory without reading the ACLs of files that stay as they are', async () => {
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
  mkdirSync(join(dir, 'many'));
  const names = ['changed', 'secret', ...Array.from({ length: 200 }, (_, at) => `many/${at}`)];
  await Promise.all(['/app', '/app/many'].map((path) => zk.create(path)));
  await Promise.all(names.map((name) => zk.create(`/app/${name}`, name === 'changed' ? 'old' : name)));
  for (const name of [...names, 'new']) writeFileSync(join(dir, name), name);
  const eve = page.as(signedIn('local:eve'));
  const sent = await fetch(`${page.base}/api/transfer/upload?packed=folder`, {
    method: 'POST',
    headers: { ...eve.headers, 'content-type': UPLOAD_TYPE },
    body: (await readSource(dir, '/')).file as never,
  });
  const { upload } = (await sent.json()) as UploadResult;
  const readAcl = vi.spyOn(BulkReader.prototype, 'acl');

  const preview = await eve.run('/api/transfer/import-plan', { upload, target: '/app' });

  expect(['create', 'change', 'same'].map((name) => countOf(preview, name))).toEqual([1, 2, 200]);
  // A masked value counts as changed, so its plan must not depend on whether it is equal.
  const paths = new Set(readAcl.mock.calls.flat());
  expect([...paths].sort()).toEqual(['/', '/app', '/app/changed', '/app/many', '/app/secret']);
});
