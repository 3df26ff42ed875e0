import { readBack } from '../files/whole-lines.ts';
import { auditFiles } from './audit-files.ts';
import { type ChainLink, FIRST_HASH, parseChainLink } from './chain-check.ts';
import { numbersTakenBy } from './write-batch.ts';

/** Returns the newest record of an audit log; a placeholder with sequence number 0 if the log is empty. */
export async function newestRecord(path: string): Promise<ChainLink> {
  return chainEnd(await auditFiles(path));
}

/** Like `newestRecord`, for the files of a log from oldest to newest. */
export async function chainEnd(files: readonly string[]): Promise<ChainLink> {
  for (const file of files.toReversed()) {
    for await (const { bytes } of readBack(file)) {
      for (const line of bytes.toString('utf8').split('\n').reverse()) {
        const record = parseChainLink(line);
        if (record !== null) return { ...record, seq: record.seq + numbersTakenBy(record) - 1 };
      }
    }
  }
  return { seq: 0, hash: FIRST_HASH };
}
