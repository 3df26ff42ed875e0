/**
 * Kind of damage in a snapshot:
 * - `truncated`: the file ends inside a value
 * - `magic`: the file is not a snapshot
 * - `seal`: a checksum is wrong
 * - `orphan`: a node precedes its parent
 * - `duplicate`: a path occurs twice
 * - `malformed`: anything else
 */
export type SnapshotErrorCode = 'truncated' | 'magic' | 'seal' | 'orphan' | 'duplicate' | 'malformed';

/** Thrown for a snapshot that cannot be loaded. The partly filled tree is unusable. */
export class SnapshotError extends Error {
  override readonly name = 'SnapshotError';
  readonly code: SnapshotErrorCode;
  /** Offset in the (unpacked) file or stream. */
  readonly offset: number;

  constructor(code: SnapshotErrorCode, message: string, offset: number) {
    super(`snapshot ${code} at offset ${offset}: ${message}`);
    this.code = code;
    this.offset = offset;
  }
}
