import type { Zxid } from '@vivarium/jute';
import { logFiles, SNAPSHOT_TEMPORARY_PREFIX, snapshotFiles, snapshotName } from './file-names.ts';

/**
 * Name of the marker file described at `Replacement`. The name has the prefix of temporary files, so older Vivarium
 * versions, which do not know the marker, delete it at startup.
 */
export const REPLACEMENT_NAME = `${SNAPSHOT_TEMPORARY_PREFIX}history`;

/**
 * Marker file that makes it crash-safe to replace our history with a leader's snapshot that has a lower zxid:
 *
 * 1. Make the snapshot durable under a temporary name.
 * 2. Make this marker durable.
 * 3. Give the snapshot its final name.
 * 4. Delete later snapshots and transactions, then the marker.
 *
 * After a power failure following step 3, those transactions must not be replayed on top of the snapshot: they belong
 * to another history. Recovery finds the marker, stops at the snapshot's zxid, and finishes step 4.
 */
export interface Replacement {
  readonly zxid: Zxid;
  /** Last zxid of the replaced history. */
  readonly held: Zxid;
}

export function replacementText({ zxid, held }: Replacement): string {
  return `${zxid.toString(16)} ${held.toString(16)}\n`;
}

/**
 * If a history replacement (see `Replacement`) was interrupted, returns the zxid to which the directory must be
 * truncated before any write. Otherwise returns null. `text` is the content of the marker file, or null if that file
 * does not exist.
 */
export function unfinishedCut(names: readonly string[], text: string | null): Zxid | null {
  const [, zxidHex = '', heldHex = ''] = /^([0-9a-f]{1,14}) ([0-9a-f]{1,14})\n$/.exec(text ?? '') ?? [];
  if (zxidHex === '') return null;
  const zxid = Number.parseInt(zxidHex, 16) as Zxid;
  const held = Number.parseInt(heldHex, 16);
  const name = snapshotName(zxid);
  // The rename of the snapshot (step 3 in `Replacement`) is complete only if its temporary name is gone.
  if (!names.includes(name) || names.includes(SNAPSHOT_TEMPORARY_PREFIX + name)) return null;
  // `held` is the last zxid of the replaced history. A file with a higher zxid means that another server has since used
  // this directory and answered clients. In that case, delete nothing.
  const isContinued = [...snapshotFiles(names), ...logFiles(names)].some((file) => file.zxid > held);
  return isContinued ? null : zxid;
}
