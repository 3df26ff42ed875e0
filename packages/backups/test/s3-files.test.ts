import { mkdtemp, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { type S3Client, S3Error, type S3Request } from '../src/store/s3-client.ts';
import { upload } from '../src/store/s3-files.ts';

it('aborts a failed multipart upload by its ID, because MinIO does not list uploads by folder', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'vivarium-upload-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const file = join(folder, 'snapshot');
  await writeFile(file, '');
  await truncate(file, 17 * 1_048_576);
  const deletes: S3Request[] = [];
  const send = async (request: S3Request) => {
    if (request.method === 'DELETE') deletes.push(request);
    if (request.query?.partNumber === '2') throw new S3Error('refused', 403);
    return { body: Buffer.from('<Result><UploadId>u1</UploadId></Result>'), etag: 'e' };
  };
  const uploaded = upload({ send } as unknown as S3Client, 'a/snapshot', file, new AbortController().signal);
  await expect(uploaded).rejects.toThrow('refused');
  expect(deletes).toEqual([{ method: 'DELETE', key: 'a/snapshot', query: { uploadId: 'u1' } }]);
});
