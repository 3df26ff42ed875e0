import { randomBytes } from 'node:crypto';
import type { ZooKeeper } from '@vivarium/client';
import { UPLOAD_TYPE } from '@vivarium/contract';
import type { DashboardClient } from '../../harness/dashboard-client.ts';
import { type Readings, timeOf } from './other-client.ts';

const PATH = '/files';
const WRITES_AT_ONCE = 500;

/** Creates children with 1 kB of text each, which compresses to about half. */
export async function createFiles(client: ZooKeeper, count: number): Promise<void> {
  await client.create(PATH);
  for (let from = 0; from < count; from += WRITES_AT_ONCE) {
    const writes = client.multi();
    for (let at = from; at < Math.min(count, from + WRITES_AT_ONCE); at += 1)
      writes.create(`${PATH}/file-${at}`, randomBytes(500).toString('hex'));
    await writes.commit();
  }
}

/** Measures the download of those znodes, and the upload of that file until it can be planned. */
export async function measureFormat(api: DashboardClient, format: 'jsonl' | 'zip'): Promise<Readings> {
  let file = new ArrayBuffer(0);
  const downloadMs = await timeOf(async () => {
    const { id } = await api.job('/api/transfer/export', { path: PATH, format });
    file = await (await api.send(`/api/jobs/file?id=${id}`)).arrayBuffer();
  });
  const uploadMs = await timeOf(() => api.post('/api/transfer/upload', file, UPLOAD_TYPE));
  return { 'download, s': downloadMs / 1_000, 'upload, s': uploadMs / 1_000 };
}
