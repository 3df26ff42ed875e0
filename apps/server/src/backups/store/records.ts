import type { Position } from '@vivarium/observe';
import { type Entry, ignorePlaceError, type Marker, type Place } from './place.ts';

// A record is a marker complete-ZXID-TIME: the pieces up to that zxid were stored, and hold every write up to that
// time. It lies beside the manifest, so that it also shows the loss of all pieces.

const NAME = /^complete-([0-9a-f]{1,14})-(\d{1,15})$/;

const markerOf = ({ zxid, timeMs }: Position): Marker => `complete-${zxid.toString(16)}-${timeMs}`;

/** Returns the records of a backup, oldest first. */
export function recordsIn({ files }: Entry): Position[] {
  return [...files.keys()]
    .flatMap((name) => {
      const [, zxid, timeMs] = NAME.exec(name) ?? [];
      return zxid === undefined ? [] : { zxid: Number(`0x${zxid}`), timeMs: Number(timeMs) };
    })
    .sort((a, b) => a.zxid - b.zxid || a.timeMs - b.timeMs);
}

/** Adds a record. The one before it stays, so that a list that runs meanwhile finds at least one. */
export async function addRecord(place: Place, entry: Entry, record: Position): Promise<void> {
  const before = recordsIn(entry);
  if (before.some(({ zxid, timeMs }) => zxid >= record.zxid && timeMs >= record.timeMs)) return;
  await place.mark(entry.id, markerOf(record), true);
  // Older records stay true in a bucket that allows no deletes.
  await removeRecords(place, entry.id, before.slice(0, -1)).catch(ignorePlaceError);
}

export async function removeRecords(place: Place, id: string, records: readonly Position[]): Promise<void> {
  for (const record of records) await place.mark(id, markerOf(record), false);
}
