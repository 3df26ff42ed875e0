import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { open, stat, truncate } from 'node:fs/promises';
import path from 'node:path';
import { SNAPSHOT_TEMPORARY_PREFIX, tailName, zxidOfLog } from '@vivarium/engine';
import { ZERO_ZXID, type Zxid } from '@vivarium/jute';
import { rename, syncDirectory } from '@vivarium/platform';
import { FileWindow } from '../inspect/file-window.ts';

const TEMPORARY_NAME = `${SNAPSHOT_TEMPORARY_PREFIX}tail`;
const HASH_DIGITS = 8;

/** The end of a log that a start has copied, and then cut off. */
export interface SavedTail {
  readonly log: string;
  /** Name of the copy, which lies beside the log. */
  readonly name: string;
  readonly bytes: number;
  /** Number of complete records in it that the recovered tree lacks. */
  readonly records: number;
}

/**
 * Durably copies a log from `offset` on, without the zeros at its end. Returns null if there are only zeros. The name
 * depends on the content, so a start that is interrupted and repeated leaves one copy.
 *
 * @param after the last recovered transaction
 */
export async function saveTail(
  directory: string,
  log: string,
  offset: number,
  after: Zxid,
): Promise<Pick<SavedTail, 'name' | 'bytes'> | null> {
  const file = path.join(directory, log);
  const { size } = await stat(file);
  const end = await FileWindow.over(file, (window) => window.dataEnd(size));
  if (end <= offset) return null;
  // On a nearly full disk, the copy may need the space of the padding.
  await truncate(file, end);
  return { name: await copyTail(file, { offset, end, after }, directory), bytes: end - offset };
}

/** Durably copies the bytes of a log from `offset` to `end` into a directory. Returns the name of the copy. */
export async function copyTail(
  file: string,
  { offset, end, after }: { readonly offset: number; readonly end: number; readonly after: Zxid },
  directory: string,
): Promise<string> {
  const log = path.basename(file);
  const { mode } = await stat(file);
  const temporary = path.join(directory, TEMPORARY_NAME);
  const hash = createHash('sha256');
  const handle = await open(temporary, 'w', mode & 0o666);
  try {
    for await (const chunk of createReadStream(file, { start: offset, end: end - 1 })) {
      hash.update(chunk);
      await handle.appendFile(chunk);
    }
    await handle.sync();
  } finally {
    await handle.close();
  }
  const name = tailName(after, zxidOfLog(log) ?? ZERO_ZXID, offset, hash.digest('hex').slice(0, HASH_DIGITS));
  await rename(temporary, path.join(directory, name));
  await syncDirectory(directory);
  return name;
}

/** Says what a start has set aside. */
export function tailSentence({ log, name, bytes, records }: SavedTail): string {
  if (records === 0) return `set aside the last ${bytes} bytes of ${log} in ${name}`;
  const count = records === 1 ? '1 complete transaction' : `${records} complete transactions`;
  return `set aside ${count} that followed the corruption in ${log}; saved in ${name}`;
}
