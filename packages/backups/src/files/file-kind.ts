import { open } from 'node:fs/promises';
import { constants, gunzipSync } from 'node:zlib';
import { hasCode } from '@vivarium/platform';

/** Enough for a gzip header with a file name and the first tar header behind it. */
const HEAD_BYTES = 4096;
const TAR_MAGIC_AT = 257;

export type FileKind =
  | 'snapshot'
  | 'snapshot.gz'
  | 'snapshot.snappy'
  | 'log'
  | 'log.gz'
  | 'tar'
  | 'tar.gz'
  | 'zip'
  | 'zstd'
  | 'xz'
  | 'bzip2'
  | '7z'
  | 'empty'
  | 'other';

const MAGICS: readonly (readonly [string, FileKind])[] = [
  ['ZKSN', 'snapshot'],
  ['ZKLG', 'log'],
  ['\x82SNAPPY', 'snapshot.snappy'],
  ['PK\x03\x04', 'zip'],
  ['PK\x05\x06', 'zip'],
  ['\x28\xb5\x2f\xfd', 'zstd'],
  ['\xfd7zXZ', 'xz'],
  ['BZh', 'bzip2'],
  ['7z\xbc\xaf', '7z'],
];

/** Recognises a file by its first bytes, since people rename files. */
export async function kindOfFile(path: string): Promise<FileKind> {
  const handle = await open(path, 'r');
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(HEAD_BYTES)).finally(() => handle.close());
  const head = buffer.subarray(0, bytesRead);
  if (bytesRead === 0) return 'empty';
  if (head[0] !== 0x1f || head[1] !== 0x8b) return kindOfHead(head);
  try {
    const inner = kindOfHead(gunzipSync(head, { finishFlush: constants.Z_SYNC_FLUSH }));
    return inner === 'snapshot' || inner === 'log' || inner === 'tar' ? `${inner}.gz` : 'other';
  } catch (error) {
    if (hasCode(error, 'Z_DATA_ERROR', 'Z_BUF_ERROR')) return 'other';
    throw error;
  }
}

function kindOfHead(head: Buffer): FileKind {
  const text = head.toString('latin1', 0, TAR_MAGIC_AT + 5);
  if (text.startsWith('ustar', TAR_MAGIC_AT)) return 'tar';
  return MAGICS.find(([magic]) => text.startsWith(magic))?.[1] ?? 'other';
}

/** True for the name of a snapshot or log of ClickHouse Keeper. */
export function isKeeperFile(name: string): boolean {
  return /^(snapshot_\d+(_\w+)?|changelog_\d+_\d+)\.bin(\.zstd)?$/.test(name);
}
