import { createHash } from 'node:crypto';
import type { LocalText } from '@vivarium/contract';
import type { Position } from '@vivarium/observe';
import { localizeBackup } from '../verify/problems.ts';
import { decryptBytes, encryptBytes, NoIdentityError } from './age.ts';
import { ignoreStorageError, isStorageError, type PieceName } from './backup-storage.ts';
import type { ManagedStore, StoredBackup } from './backup-store.ts';

// The transactions after a backup are stored in pieces, each a log in ZooKeeper's format. A piece's name says all that
// is needed to choose and check it: log.AFTER-LAST-TIME-SHA256, with `.age` if it is encrypted.

const NAME = /^log\.([0-9a-f]{1,14})-([0-9a-f]{1,14})-(\d{1,15})-([0-9a-f]{64})(\.age)?$/;

export interface Piece extends PieceName {
  /** Zxid of the transaction before its first one. */
  readonly after: number;
  readonly last: Position;
  readonly sha256: string;
}

/** A stored piece cannot be used. */
export class PieceError extends Error {
  readonly piece: Piece;
  readonly reason: LocalText;

  constructor(piece: Piece, pick: Parameters<typeof localizeBackup>[0]) {
    super(localizeBackup(pick).en);
    this.piece = piece;
    this.reason = localizeBackup(pick);
  }
}

const sha256 = (bytes: Uint8Array): string => createHash('sha256').update(bytes).digest('hex');

/** Returns where the transactions after a backup begin; null if none can be stored with it. */
export function startOf({ manifest: { zxid, lastTxnMs } }: StoredBackup): Position | null {
  return lastTxnMs === undefined ? null : { zxid: Number(zxid), timeMs: lastTxnMs };
}

/** Returns the pieces of all backups or of one, or the error of the place. The snapshots are usable without them. */
export async function listPieces({ storage }: ManagedStore, id?: string): Promise<Piece[] | Error> {
  try {
    return (await storage.pieces(id)).flatMap((name) => pieceOf(name) ?? []);
  } catch (error) {
    if (isStorageError(error)) return error;
    throw error;
  }
}

/**
 * Returns the pieces that follow a position without a gap. They may overlap, because an upload was repeated or two
 * processes share the place.
 */
export function chainOf(start: Position, pieces: readonly Piece[]): Piece[] {
  const chain: Piece[] = [];
  for (const piece of pieces.toSorted((a, b) => a.after - b.after || b.last.zxid - a.last.zxid)) {
    const { zxid } = chain.at(-1)?.last ?? start;
    if (piece.after <= zxid && zxid < piece.last.zxid) chain.push(piece);
  }
  return chain;
}

/** Whether the transactions from `from` to `until` lead through `position`. Times tell the zxids of two trees apart. */
export function passes(from: Position, until: Position, position: Position): boolean {
  const isBetween = (key: keyof Position) => from[key] <= position[key] && position[key] <= until[key];
  return isBetween('zxid') && isBetween('timeMs');
}

export async function storePiece(
  { storage }: ManagedStore,
  { id, after, last }: Omit<Piece, 'name' | 'sha256'>,
  log: Uint8Array,
  { encryptTo, signal }: { readonly encryptTo: readonly string[]; readonly signal: AbortSignal },
): Promise<void> {
  const bytes = encryptTo.length === 0 ? Buffer.from(log) : await encryptBytes(log, encryptTo);
  const parts = [after.toString(16), last.zxid.toString(16), last.timeMs, sha256(bytes)];
  await storage.putPiece(
    { id, name: `log.${parts.join('-')}${encryptTo.length === 0 ? '' : '.age'}` },
    bytes,
    signal,
  );
}

/** Returns the stored bytes of a piece. A place that can be written remembers damage. @throws PieceError */
export async function checkedPiece(
  { storage }: ManagedStore,
  piece: Piece,
  signal?: AbortSignal,
): Promise<Buffer> {
  const bytes = await storage.getPiece(piece, signal).catch((error: unknown) => {
    throw isStorageError(error) ? new PieceError(piece, (t) => t.pieceUnreadable(error.message)) : error;
  });
  if (sha256(bytes) === piece.sha256) return bytes;
  await storage.mark(piece.id, `damaged-piece-${piece.sha256}`, true).catch(ignoreStorageError);
  throw new PieceError(piece, (t) => t.pieceChanged);
}

/** Returns the log in a piece. @throws PieceError */
export async function readPiece(store: ManagedStore, piece: Piece, signal?: AbortSignal): Promise<Buffer> {
  const bytes = await checkedPiece(store, piece, signal);
  if (!piece.name.endsWith('.age')) return bytes;
  return decryptBytes(bytes, store.identities).catch((error: unknown) => {
    throw error instanceof NoIdentityError ? new PieceError(piece, (t) => t.pieceEncrypted) : error;
  });
}

function pieceOf({ id, name }: PieceName): Piece | null {
  const [, after, last, timeMs, checksum] = NAME.exec(name) ?? [];
  if (checksum === undefined) return null;
  return {
    id,
    name,
    sha256: checksum,
    after: Number(`0x${after}`),
    last: { zxid: Number(`0x${last}`), timeMs: Number(timeMs) },
  };
}
