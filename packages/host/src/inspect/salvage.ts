import { applyTxn, type DataTree, NO_LISTENER, NO_NODE, readEntry, type TxnBody } from '@vivarium/engine';
import {
  ByteReader,
  ErrorCode,
  JuteError,
  OpCode,
  parentOf,
  type SessionId,
  type Zxid,
} from '@vivarium/jute';
import { type Chain, chainsOf, type LogChainLink, linksOf, passesThrough } from './chain.ts';
import type { ChainTree } from './chain-tree.ts';
import { numberAt } from './file-window.ts';
import { readRun } from './scan-log.ts';
import type { FolderScan, LogScan, Run, ScanOptions, TailScan } from './scan-types.ts';
import { ZXID_OFFSET } from './txn-shape.ts';

/** A history that goes on behind damage: a chain up to `after`, and then whatever can be read. */
interface Salvage {
  readonly chain: Chain;
  readonly after: number;
  readonly links: readonly LogChainLink[];
}

/** Returns the number of a tail's records that the server did not have after its start, and the highest zxid. */
export function setAsideIn(tail: TailScan): { readonly records: number; readonly upTo: number } {
  const runs = linksOf(tail).map(({ run }) => run);
  const beyond = ({ first, last }: Run): number =>
    Math.max(0, last.zxid - Math.max(tail.after, first.zxid - 1));
  return {
    records: runs.reduce((sum, run) => sum + beyond(run), 0),
    upTo: runs.reduce((most, { last }) => Math.max(most, last.zxid), tail.after),
  };
}

/** Plans to go on behind the damage in a log or a tail. Returns null if no snapshot precedes the damage. */
export function planSalvage(scan: FolderScan, source: LogScan | TailScan): Salvage | null {
  const chains = chainsOf(scan);
  const reached = chains[0]?.last ?? 0;
  const after = 'after' in source ? source.after : Math.min(reached, lastBeforeDamage(source));
  // Later logs that a chain reaches belong to another history, which a start began after it had dropped these records.
  // So does a log that gives their zxids to other transactions.
  const isReplaced =
    'after' in source || scan.logs.some(({ zxid }) => zxid > source.zxid && zxid === after + 1);
  const later = isReplaced ? [] : scan.logs.filter(({ zxid }) => zxid > Math.max(source.zxid, reached));
  const links = [source, ...later].flatMap(linksOf).filter(({ run }) => run.last.zxid > after);
  const chain =
    chains.find((each) => passesThrough(each, after)) ??
    chains.find(({ snapshot }) => (snapshot?.zxid ?? 0) <= after);
  return chain === undefined ? null : { chain, after, links };
}

function lastBeforeDamage({ parts, zxid }: LogScan): number {
  const flaw = parts.find((part) => part.kind !== 'run' && part.kind !== 'oversized');
  if (flaw === undefined || flaw.kind === 'run') return Number.POSITIVE_INFINITY;
  return flaw.previous?.zxid ?? zxid - 1;
}

interface SalvageResult {
  readonly applied: number;
  readonly lastZxid: number;
  /** Transactions without an effect, because they need a missing one or were left out. */
  readonly failed: ReadonlySet<number>;
  /** Ephemeral znodes that were removed, because the start of their session is missing. */
  readonly orphans: readonly string[];
}

/** Applies the transactions of `links` to a tree, whatever is missing between them. */
export async function applySalvaged(
  built: ChainTree,
  links: readonly LogChainLink[],
  { onRead, without }: ScanOptions & { readonly without: readonly number[] },
): Promise<SalvageResult> {
  const { tree, sessions } = built;
  const failed = new Set<number>();
  let { lastZxid } = built;
  let applied = 0;
  for (const { log, run } of links)
    await readRun(log.path, run, onRead, (entry) => {
      const zxid = numberAt(entry, ZXID_OFFSET);
      if (zxid <= lastZxid) return;
      lastZxid = zxid;
      if (!without.includes(zxid) && apply(built, entry)) applied++;
      else failed.add(zxid);
    });
  // Nothing would ever end a session that the tree does not know.
  const unknown = [...tree.owners()].filter((owner) => !sessions.has(owner as SessionId));
  const orphans = unknown.flatMap((owner) => tree.ephemeralsOf(owner));
  for (const znode of orphans) tree.delete(znode, lastZxid as Zxid, NO_LISTENER);
  return { applied, lastZxid, failed, orphans };
}

/** Applies a transaction whole or not at all. Returns false if it needs a transaction that is missing. */
function apply({ tree, sessions }: ChainTree, entry: Uint8Array): boolean {
  try {
    const { header, body } = readEntry(new ByteReader(entry));
    if (!fits(tree, body.type === OpCode.multi ? body.ops : [body])) return false;
    if (body.type === OpCode.createSession) sessions.set(header.sessionId, body.timeoutMs);
    else if (body.type === OpCode.closeSession) sessions.delete(header.sessionId);
    const result = applyTxn(tree, header, body, NO_LISTENER);
    return (result.ops ?? [result]).every(({ type, err }) => type === OpCode.error || err === ErrorCode.ok);
  } catch (error) {
    if (error instanceof JuteError) return false;
    throw error;
  }
}

/** Whether each operation finds the znodes that it needs. `applyTxn` would apply the rest of a multi regardless. */
function fits(tree: DataTree, ops: readonly TxnBody[]): boolean {
  // A multi with an error had no effect in the first place.
  if (ops.some(({ type }) => type === OpCode.error)) return true;
  const changed = new Map<string, boolean>();
  const exists = (path: string): boolean => changed.get(path) ?? tree.find(path) !== NO_NODE;
  return ops.every((op) => {
    if (!('path' in op)) return true;
    const isCreate = 'parentCVersion' in op;
    const isPossible = isCreate ? exists(parentOf(op.path)) && !exists(op.path) : exists(op.path);
    changed.set(op.path, op.type !== OpCode.delete && op.type !== OpCode.deleteContainer);
    return isPossible;
  });
}
