import { appendFile, copyFile, mkdir, utimes } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { FILE_HEADER_BYTES } from '@vivarium/jute';
import { firstRecordAfter } from '@vivarium/observe';
import { openScratch, type Scratch, sweepScratch } from '@vivarium/platform';
import type { RestoreMoment } from '../choose/restore-point.ts';
import type { ManagedStore } from './backup-store.ts';
import { type Piece, PieceError, readPiece, startOf } from './pieces.ts';
import { isAfter, type Span } from './spans.ts';

const IN_FLIGHT = 8;

/**
 * Returns a local folder in ZooKeeper's own format, with the snapshot of a span and one log that ends with the first
 * piece past the moment. It verifies their checksums.
 *
 * @throws PieceError, the faults of `fetch`
 */
export async function assembleMoment(
  store: ManagedStore,
  { backup, from, pieces }: Span,
  wanted: RestoreMoment,
  signal: AbortSignal,
): Promise<Scratch> {
  await sweepScratch(tmpdir());
  const { dir, release } = await openScratch(tmpdir());
  try {
    const folder = join(dir, 'version-2');
    await mkdir(folder, { mode: 0o700 });
    const fetched = await store.fetch(backup.manifest.id, signal);
    const snapshot = join(folder, basename(fetched.snapshot));
    await copyFile(fetched.snapshot, snapshot).finally(fetched.release);
    // Readers take the time of a snapshot from its file.
    const time = new Date((startOf(backup) ?? from).timeMs);
    await utimes(snapshot, time, time);
    const past = pieces.findIndex(({ last }) => isAfter(last, wanted));
    await writeLog(store, past < 0 ? pieces : pieces.slice(0, past + 1), from.zxid, folder, signal);
    return { dir: folder, release };
  } catch (error) {
    await release();
    throw error;
  }
}

/** Joins the transactions after a zxid into one log. @throws PieceError for the first piece that cannot be used */
async function writeLog(
  store: ManagedStore,
  pieces: readonly Piece[],
  after: number,
  folder: string,
  signal: AbortSignal,
): Promise<void> {
  const read = async (piece: Piece) => ({ piece, log: await readPiece(store, piece, signal) });
  let written = after;
  let file: string | undefined;
  for (let at = 0; at < pieces.length; at += IN_FLIGHT) {
    for (const result of await Promise.allSettled(pieces.slice(at, at + IN_FLIGHT).map(read))) {
      signal.throwIfAborted();
      if (result.status === 'rejected') throw result.reason;
      const { piece, log } = result.value;
      const first = firstRecordAfter(log, written);
      if (first === null) throw new PieceError(piece, (t) => t.pieceMissing);
      if (file === undefined) {
        file = join(folder, `log.${first.zxid.toString(16)}`);
        await appendFile(file, log.subarray(0, FILE_HEADER_BYTES), { mode: 0o600 });
      }
      await appendFile(file, log.subarray(first.offset));
      written = piece.last.zxid;
    }
  }
}
