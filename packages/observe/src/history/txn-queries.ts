import { type AuthId, allows, readEntry, type TxnEntry } from '@vivarium/engine';
import { type Acl, ByteReader, OpCode, Perms, type Zxid } from '@vivarium/jute';
import type { HistoryReader } from './history-reader.ts';
import { factsOf, mentions, operationsOf, type TxnFacts } from './txn-facts.ts';

/** A znode after one transaction. */
export interface NodeChange {
  readonly txn: TxnFacts;
  readonly change: 'created' | 'data' | 'acl' | 'deleted';
  /** Data version after the change, or the ACL version for `acl`; -1 for `deleted`. */
  readonly version: number;
  /** The node's data. Null if the node has no data, if its ACL denies reading, or if `change` is `deleted` or `acl`. */
  readonly data: Uint8Array | null;
  readonly isHidden: boolean;
}

/**
 * Returns the last `most` changes of one path, oldest first. A change includes its data only if the node's ACL at that
 * time allowed `ids` to read. If that ACL is unknown because it predates the history, the data is included if
 * `isReadableNow` is true.
 */
export async function nodeChanges(
  history: HistoryReader,
  path: string,
  ids: readonly AuthId[],
  isReadableNow: boolean,
  most: number,
): Promise<{ readonly changes: readonly NodeChange[]; readonly more: boolean }> {
  const changes: NodeChange[] = [];
  let acl: readonly Acl[] | null = null;
  let more = false;
  const reader = new ByteReader();
  const isMentioned = mentions(path);
  await history.scan(0 as Zxid, (entry) => {
    if (!isMentioned(entry)) return true;
    const txn = readEntry(reader.reset(entry));
    for (const change of changesIn(txn, entry.length, path)) {
      if (change.acl !== undefined) acl = change.acl;
      const isHidden = !(acl === null ? isReadableNow : allows(acl, Perms.read, ids));
      // Copy the data, because `change.data` is a view of a buffer that the next read overwrites.
      const data = isHidden || change.data === null ? null : change.data.slice();
      changes.push({ ...change.facts, data, isHidden });
      if (changes.length > most) {
        changes.shift();
        more = true;
      }
    }
    return true;
  });
  return { changes, more };
}

interface TxnMatch {
  readonly facts: Pick<NodeChange, 'txn' | 'change' | 'version'>;
  readonly data: Uint8Array | null;
  /** New ACL; undefined if it does not change. */
  readonly acl?: readonly Acl[] | null;
}

function changesIn(txn: TxnEntry, bytes: number, path: string): TxnMatch[] {
  const found: TxnMatch[] = [];
  const add = (change: NodeChange['change'], version: number, rest: Omit<TxnMatch, 'facts'>): void => {
    found.push({ facts: { txn: factsOf(txn, bytes), change, version }, ...rest });
  };
  const { body } = txn;
  if (body.type === OpCode.closeSession && body.paths2Delete?.includes(path) === true)
    add('deleted', -1, { data: null });
  for (const op of operationsOf(txn)) {
    if (op.type === OpCode.error || op.type === OpCode.check || op.path !== path) continue;
    if (op.type === OpCode.delete || op.type === OpCode.deleteContainer) add('deleted', -1, { data: null });
    else if (op.type === OpCode.setACL) add('acl', op.version, { data: null, acl: op.acl });
    else if (op.type === OpCode.setData || op.type === OpCode.reconfig)
      add('data', op.version, { data: op.data });
    else if ('parentCVersion' in op) add('created', 0, { data: op.data, acl: op.acl });
  }
  return found;
}
