import { mkdir, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { type S3Client, S3Error } from './s3-client.ts';
import { elements, rootOf, textIn } from './s3-xml.ts';

/** Files travel in parts of this size, so memory stays bounded. S3 joins up to 10,000 parts: 156 GiB. */
const PART_BYTES = 16 * 1_048_576;

/** Uploads a file, and removes its parts after a failure. After a crash, `abortUploads` does that. */
export async function upload(s3: S3Client, key: string, file: string, signal: AbortSignal): Promise<void> {
  const handle = await open(file);
  let uploadId: string | null = null;
  try {
    const { size } = await handle.stat();
    const buffer = Buffer.alloc(Math.min(size, PART_BYTES));
    const put = async (at: number, query: Record<string, string>) => {
      const body = buffer.subarray(0, (await handle.read(buffer, 0, buffer.length, at)).bytesRead);
      return (await s3.send({ method: 'PUT', key, query, body, isLarge: true, signal })).etag;
    };
    if (size <= PART_BYTES) return void (await put(0, {}));
    const started = await s3.send({ method: 'POST', key, query: { uploads: '' }, signal });
    uploadId = textIn(rootOf(started.body), 'UploadId');
    if (uploadId === null) throw new S3Error(`the bucket did not return an upload ID for ${key}`, 200);
    let parts = '';
    for (let part = 1; (part - 1) * PART_BYTES < size; part += 1) {
      const etag = await put((part - 1) * PART_BYTES, { partNumber: String(part), uploadId });
      parts += `<Part><PartNumber>${part}</PartNumber><ETag>${etag}</ETag></Part>`;
    }
    const body = `<CompleteMultipartUpload>${parts}</CompleteMultipartUpload>`;
    await s3.send({ method: 'POST', key, query: { uploadId }, body, isLarge: true, signal });
  } catch (error) {
    // MinIO does not list uploads by folder, so `abortUploads` would miss this one. The upload's own error is reported.
    if (uploadId !== null)
      await s3.send({ method: 'DELETE', key, query: { uploadId } }).catch(() => undefined);
    throw error;
  } finally {
    await handle.close();
  }
}

/** Removes the parts of unfinished uploads below a prefix. They are invisible in lists, but are billed. */
export async function abortUploads(s3: S3Client, prefix: string): Promise<void> {
  const listed = await s3.send({ method: 'GET', key: '', query: { uploads: '', prefix } });
  for (const each of elements(rootOf(listed.body), 'Upload')) {
    const key = textIn(each, 'Key') ?? '';
    const query = { uploadId: textIn(each, 'UploadId') ?? '' };
    if (key.startsWith(prefix) && query.uploadId !== '') await s3.send({ method: 'DELETE', key, query });
  }
}

/** Downloads the first `bytes` of an object into a file that only its owner can read. */
export async function download(
  s3: S3Client,
  { key, bytes }: { readonly key: string; readonly bytes: number },
  file: string,
  signal?: AbortSignal,
): Promise<void> {
  await mkdir(dirname(file), { recursive: true, mode: 0o700 });
  const handle = await open(file, 'w', 0o600);
  try {
    for (let at = 0; at < bytes; at += PART_BYTES) {
      const headers = { range: `bytes=${at}-${Math.min(bytes, at + PART_BYTES) - 1}` };
      await handle.appendFile((await s3.send({ method: 'GET', key, headers, isLarge: true, signal })).body);
    }
  } finally {
    await handle.close();
  }
}
