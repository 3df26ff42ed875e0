import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { appendRecord, DataTree, SnapshotWriter } from '@vivarium/engine';
import { recoverDirectory, storageFolders } from '@vivarium/host';
import {
  ByteWriter,
  createTxn,
  fileHeader,
  LOG_MAGIC,
  makeZxid,
  OpCode,
  type SessionId,
  txnHeader,
  ZERO_ZXID,
} from '@vivarium/jute';

const OPEN = [{ perms: 31, scheme: 'world', id: 'anyone' }];

export const LOG = 'version-2/log.100000001';

interface Content {
  /** Creates this many znodes, one in each transaction. */
  readonly creates?: number;
  readonly prefix?: string;
  /** Makes them ephemeral; `ended` also logs the end of their session. */
  readonly session?: 'open' | 'ended';
  readonly isStandalone?: boolean;
  /** Begins epoch 2 after this many transactions. */
  readonly electedAfter?: number;
}

/** Writes the data folder of a member in epoch 1. Returns the offsets of the records in its log. */
export function writeMember(
  dir: string,
  { creates = 10, prefix = '/n', session, isStandalone, electedAfter = Infinity }: Content = {},
): number[] {
  mkdirSync(join(dir, 'version-2'), { recursive: true });
  const snapshot = new SnapshotWriter(new DataTree(), [], ZERO_ZXID).next(1 << 20);
  writeFileSync(join(dir, 'version-2/snapshot.0'), snapshot.bytes);
  const log = new ByteWriter();
  fileHeader.write(log, { magic: LOG_MAGIC, version: 2, dbId: 0 });
  const offsets: number[] = [];
  const append = (type: number, write: (entry: ByteWriter) => void): void => {
    const entry = new ByteWriter();
    const count = offsets.push(log.length);
    const zxid = count > electedAfter ? makeZxid(2, count - electedAfter) : makeZxid(1, count);
    txnHeader.write(entry, { sessionId: 7n as SessionId, cxid: 1, zxid, timeMs: 1_000, type });
    write(entry);
    appendRecord(log, entry.view());
  };
  const paths = Array.from({ length: creates }, (_, at) => `${prefix}${at + 1}`);
  const ephemeral = session !== undefined;
  for (const [at, path] of paths.entries())
    append(OpCode.create, (entry) =>
      createTxn.write(entry, { path, data: null, acl: OPEN, ephemeral, parentCVersion: at + 1 }),
    );
  if (session === 'ended')
    append(OpCode.closeSession, (entry) => {
      entry.i32(paths.length);
      for (const path of paths) entry.string(path);
    });
  writeFileSync(join(dir, LOG), log.view());
  if (!isStandalone)
    for (const name of ['currentEpoch', 'acceptedEpoch'])
      writeFileSync(join(dir, 'version-2', name), creates > electedAfter ? '2' : '1');
  return offsets;
}

/** Changes one byte in the entry of the record at this offset. */
export function spoil(dir: string, record: number | undefined): void {
  const log = readFileSync(join(dir, LOG));
  log.writeUInt8(0x55, (record ?? 0) + 13);
  writeFileSync(join(dir, LOG), log);
}

/** Loads a data folder as a starting server does. */
export const recovered = (to: string) =>
  recoverDirectory(storageFolders(to, to), { trustEmptySnapshot: false });
