import { existsSync } from 'node:fs';
import { mkdir, open, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { ZooKeeper } from '@vivarium/client';
import type { AuditCheck, Fault } from '@vivarium/contract';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { Asker } from '../../asker.ts';
import { auditText } from '../../audit-text.ts';
import { startTestDashboard, type TestDashboard } from '../../dashboard.ts';

let page: TestDashboard;
let asker: Asker;
let other: ZooKeeper;

beforeAll(async () => {
  page = await startTestDashboard();
  asker = await Asker.enter(page);
  other = new ZooKeeper(page.member);
  await other.connect();
  await other.create('/kept', 'as it was');
});
afterAll(async () => {
  await other.close();
  await page.close();
});
afterEach(() => void vi.restoreAllMocks());

const create = async (path: string) => {
  const { status, json } = await asker.post('/api/tree/create', { path, data: '', kind: 'persistent' });
  return { status, code: json<Partial<Fault>>().code };
};
const acl = [{ scheme: 'world', id: 'anyone', perms: 17 }];

/** Expects an error for every kind of write that the page offers. */
async function expectRefusals(code: string): Promise<void> {
  expect(await create('/refused')).toEqual({ status: 503, code });
  const shell = await asker.post('/api/shell', { session: null, line: 'create /refused' });
  expect([shell.status, shell.json<Fault>().code]).toEqual([503, code]);
  const job = await asker.run('/api/bulk/acl', { path: '/kept', acl });
  expect([job.state, job.fault?.code]).toEqual(['failed', code]);
  const upload = await asker.upload('{"a":"b"}');
  expect([upload.status, upload.json<Fault>().code]).toEqual([503, code]);
  expect(await other.exists('/refused')).toBeNull();
  expect((await other.getACL('/kept')).acl[0]?.perms).toBe(31);
}

describe('writes from the page', () => {
  it('are refused while the data folder is missing, and work again when it returns', async () => {
    expect(await create('/before')).toMatchObject({ status: 200 });
    const away = `${page.dataDir}-away`;
    await rename(page.dataDir, away);
    await expectRefusals('DATA_FOLDER_MISSING');
    // The server must not recreate the folder: writes would continue with an empty audit log.
    expect(existsSync(page.dataDir)).toBe(false);
    await rename(away, page.dataDir);
    expect(await create('/after')).toMatchObject({ status: 200 });
    const text = await auditText(page.dataDir);
    expect([text.includes('"/before"'), text.includes('"/after"')]).toEqual([true, true]);
    expect((await asker.get('/api/audit/check')).json<AuditCheck>().firstBrokenLine).toBeNull();
  });

  it('work again in an empty folder that replaces the removed data folder', async () => {
    const away = `${page.dataDir}-away`;
    await rename(page.dataDir, away);
    expect(await create('/refused')).toMatchObject({ code: 'DATA_FOLDER_MISSING' });
    await mkdir(page.dataDir);
    expect(await create('/anew')).toMatchObject({ status: 200 });
    const job = await asker.run('/api/bulk/acl', { path: '/anew', acl });
    expect([job.state, job.undo?.writes]).toEqual(['done', 1]);
    expect((await asker.upload('{"a":"b"}')).status).toBe(200);
    await rm(page.dataDir, { recursive: true, maxRetries: 5 });
    await rename(away, page.dataDir);
  });

  it.each([
    ['the disk is full', 'ENOSPC', 'DISK_FULL'],
    ['the folder is read-only', 'EROFS', 'DATA_FOLDER_READ_ONLY'],
  ])('are refused while %s, and work again afterwards', async (_, errno, code) => {
    const handle = await open(join(page.dataDir, 'any'), 'w');
    const files = Object.getPrototypeOf(handle) as { appendFile: unknown; writeFile: unknown };
    await handle.close();
    const fail = () => Promise.reject(Object.assign(new Error(errno), { code: errno, syscall: 'write' }));
    vi.spyOn(files as { appendFile(): Promise<void> }, 'appendFile').mockImplementation(fail);
    vi.spyOn(files as { writeFile(): Promise<void> }, 'writeFile').mockImplementation(fail);
    await expectRefusals(code);
    vi.restoreAllMocks();
    expect(await create(`/after-${errno}`)).toMatchObject({ status: 200 });
  });
});
