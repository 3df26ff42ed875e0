import { randomInt } from 'node:crypto';
import { readUnpacked } from '@vivarium/host';
import { FileHistory, type HistoryFiles, type StoredFile } from '@vivarium/observe';

/** A file of a member. */
export interface MemberFile {
  /** The name that ZooKeeper gives such a file. It differs from the last part of `path` if the file was renamed. */
  readonly name: string;
  /** Absolute path for reading. For a file from an archive it is in a temporary folder. */
  readonly path: string;
  /** The path for messages: as the user wrote it, or `zk.tar.gz/data/version-2/log.1` inside an archive. */
  readonly shown: string;
  readonly bytes: number;
}

/** A snapshot or a transaction log. */
export type MemberDataFile = MemberFile & StoredFile;

/** A folder that holds the files directly, usually one named `version-2`. */
export type MemberFolder = Pick<MemberFile, 'path' | 'shown'>;

/** The list that a repair leaves in the `dataDir` that it writes. */
export const LOST_FILE = 'lost-transactions.txt';

/** The files of one member, or of one backup. Plain data, so that it can be sent to a worker. */
export interface MemberFiles extends HistoryFiles<MemberDataFile> {
  /** Short name, such as `zk-1`; unique among the members that were located together. */
  readonly name: string;
  /** `snapshot` and `log` are single files, which no server would start from as they lie. */
  readonly kind: 'folder' | 'backup' | 'snapshot' | 'log';
  /** The archive that the files were unpacked from, as the user wrote it; null if they are read in place. */
  readonly archive: string | null;
  readonly snapshotFolder: MemberFolder;
  /** Equals `snapshotFolder` unless the member has a `dataLogDir`. */
  readonly logFolder: MemberFolder;
  readonly currentEpoch: MemberFile | null;
  readonly acceptedEpoch: MemberFile | null;
  /** The number in the file `myid`; null if there is none. */
  readonly myid: number | null;
  /** The `manifest.json` of a backup. */
  readonly manifest: MemberFile | null;
  /** The remaining files beside the snapshots and logs, such as `currentEpoch.tmp`, and some beside `myid`. */
  readonly others: readonly MemberFile[];
}

/** Returns a read-only view of a member's history: `stateAt`, `lastState`, `txnAtTime`, `scan`. */
export function historyOf(files: HistoryFiles): FileHistory {
  return new FileHistory(files, {
    hashSeed: randomInt(2 ** 31),
    unpack: ({ path, name }, visit) => readUnpacked(path, visit, name),
  });
}
