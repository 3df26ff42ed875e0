import { createHash } from 'node:crypto';
import type { Position } from '@vivarium/observe';
import {
  type BackupFolder,
  type BackupStorage,
  ignoreStorageError,
  type Marker,
  RECORD,
} from './backup-storage.ts';

// A record complete-ZXID-TIME says that the pieces up to that zxid were stored, and hold every write up to that time.
// It lies beside the manifest, so that it also shows the loss of all pieces. Each round overwrites one file with it and
// its checksum, so nothing gathers in a bucket that allows no deletes. An earlier release stored records as markers.

const NAME = /^complete-([0-9a-f]{1,14})-(\d{1,15})$/;
/** A damaged record shows that transactions were copied, but vouches for none. */
const DAMAGED = 'complete-0-0';

const lineOf = (name: string): string => `${name} ${createHash('sha256').update(name).digest('hex')}\n`;

/** Returns the records of a backup. */
export function recordsIn({ files, record = null }: BackupFolder): Position[] {
  return [...files.keys(), ...(record === null ? [] : [nameIn(record)])].flatMap((name) => {
    const [, zxid, timeMs] = NAME.exec(name) ?? [];
    return zxid === undefined ? [] : { zxid: Number(`0x${zxid}`), timeMs: Number(timeMs) };
  });
}

export function isDamagedRecord({ timeMs }: Position): boolean {
  return timeMs === 0;
}

/** Handles a failed read of a record. It counts as damaged, so that the snapshot beside it stays usable. */
export function unreadableRecord(error: unknown): string {
  ignoreStorageError(error);
  return DAMAGED;
}

/** Stores a record, unless the backup has one that reaches further. */
export async function addRecord(
  storage: BackupStorage,
  entry: BackupFolder,
  { zxid, timeMs }: Position,
): Promise<void> {
  const isFurther = (known: Position): boolean =>
    known.zxid === zxid ? known.timeMs >= timeMs : known.zxid > zxid;
  if (recordsIn(entry).some(isFurther)) return;
  await storage.putRecord(entry.id, lineOf(`complete-${zxid.toString(16)}-${timeMs}`));
}

export async function removeRecords(storage: BackupStorage, { id, files }: BackupFolder): Promise<void> {
  for (const name of files.keys())
    if (name === RECORD || NAME.test(name)) await storage.mark(id, name as Marker, false);
}

function nameIn(line: string): string {
  const [name = ''] = line.split(' ');
  return line === lineOf(name) ? name : DAMAGED;
}
