import path from 'node:path';
import { committedEvent, EPOCH_FILES, NO_LISTENER, readEntry, snapshotName } from '@vivarium/engine';
import { ByteReader, isEpoch, JuteError, makeZxid, type Zxid } from '@vivarium/jute';
import { nullIfSystemError } from '@vivarium/platform';
import { copyTail } from '../storage/log-tails.ts';
import { readSyncedNote, syncedPartOf } from '../storage/synced-note.ts';
import { writeSynced } from '../storage/write-synced.ts';
import { writeTree } from '../storage/write-tree.ts';
import { numberIn } from './apache-start.ts';
import { type Chain, exactFrom, type LogChainLink, linksOf, type SkippedEnd } from './chain.ts';
import { type ChainTree, type HeavySession, treeOf } from './chain-tree.ts';
import { applySalvaged, planSalvage, setAsideIn } from './salvage.ts';
import { readRun } from './scan-log.ts';
import type { FolderScan, LogScan, Run, ScanOptions, TailScan, TxnMark } from './scan-types.ts';
import { markAt } from './txn-shape.ts';
import { epochIn, highestBetween, missingUpTo, namedZxids } from './zxid-order.ts';

export interface LostRecord extends TxnMark {
  readonly op: string;
  readonly paths: readonly string[];
  /** Set for a transaction that a start has set aside, and for a salvaged one that could not be applied. */
  readonly cause?: 'setAside' | 'failed';
}

/** The content of a repaired copy, and its differences from the original. */
export interface RepairedState {
  /** The last transaction that it contains, and the zxid of its snapshot, which may be of a later epoch. */
  readonly lastZxid: number;
  readonly zxid: number;
  readonly snapshot: string | null;
  /** Null for a standalone server. */
  readonly epochs: { readonly current: number; readonly accepted: number } | null;
  readonly endedSessions: readonly HeavySession[];
  /** Number of transactions that were applied behind damage. */
  readonly salvaged?: number;
  /** Ephemeral znodes that were left out, because the start of their session is missing. */
  readonly orphans?: readonly string[];
  /** False if the tree contains parts of later transactions, or does not fit its digest. */
  readonly isExact: boolean;
  /** Set if the tree skips damaged ends of logs, as Apache does, with the number of complete records in each. */
  readonly skipped?: {
    readonly ends: readonly { readonly log: string; readonly records: number }[];
    /** Whether a later digest shows that the server had this very tree. */
    readonly isConfirmed: boolean;
    /** Copies the ends that have such records into a folder, as files `set-aside-…`. */
    keep(folder: string): Promise<void>;
  };
  /** A znode whose data no server can load with this limit. */
  readonly oversized: { readonly path: string; readonly bytes: number } | null;
  /** Lost records that cannot be read, and lost zxids that no log contains. */
  readonly damaged: readonly { readonly file: string; readonly byte: number }[];
  readonly missing: readonly { readonly after: number; readonly upTo: number }[];
  /** Visits the lost transactions that can be read, in order. */
  forEachLost(visit: (txn: LostRecord) => void): Promise<void>;
  /** Writes the snapshot and the epoch files into a `version-2` folder. */
  write(folder: string): Promise<void>;
}

interface RepairOptions extends ScanOptions {
  readonly without: readonly number[];
  /** A log or tail whose transactions behind the damage are applied too; see `planSalvage`. */
  readonly salvage?: LogScan | TailScan;
}

/** Rebuilds the tree at the end of a chain, as the content of a new folder. Returns null if there is no tree. */
export async function repairedState(
  scan: FolderScan,
  longest: Chain,
  options: RepairOptions,
): Promise<RepairedState | null> {
  const { salvage: source, without } = options;
  const plan =
    source === undefined ? { chain: longest, after: longest.last, links: [] } : planSalvage(scan, source);
  const built = plan && (await treeOf(plan.chain, { ...options, until: plan.after }));
  if (plan === null || built === null) return null;
  const { chain } = plan;
  const { tree, sessions, lastZxid: reached, heavy } = built;
  const salvaged = source && (await applySalvaged(built, plan.links, options));
  const lastZxid = salvaged?.lastZxid ?? reached;
  // Left alone, such a session would expire after the start, and its end would stop the ensemble again.
  for (const id of heavy.keys()) {
    for (const znode of tree.ephemeralsOf(id)) tree.delete(znode, lastZxid as Zxid, NO_LISTENER);
    sessions.delete(id);
  }
  const { skipped: ends = [] } = chain;
  const skipped = ends.length === 0 ? undefined : skippedOf(ends, built);
  const used = new Set([...plan.links, ...ends.flatMap(({ stranded }) => stranded)].map(({ run }) => run));
  const runs = scan.logs.flatMap(linksOf).filter(({ run }) => !used.has(run));
  const later = runs.filter(({ run }) => run.last.zxid > reached);
  const tails = lackedTails(scan).filter((tail) => tail !== source);
  const damaged = damagedAfter(source === undefined ? scan.logs : plan.links.map(({ log }) => log), reached);
  const missing =
    source === undefined
      ? missingAfter(reached, later, [...namedZxids(scan), exactFrom(chain), await syncedZxid(scan)])
      : missingAfter(reached, plan.links, []);
  const isExact = exactFrom(chain) <= reached && built.fitsDigest !== false;
  const isAltered =
    heavy.size > 0 ||
    !isExact ||
    skipped?.isConfirmed === false ||
    lastZxid > reached ||
    without.some((each) => each <= reached);
  const hasLost = later.length + damaged.length + missing.length + tails.length > 0;
  const highest = [...later.map(({ run }) => run.last.zxid), ...missing.map(({ upTo }) => upTo)];
  const { zxid, epochs } = numbering(scan, lastZxid, highest, { isAltered, hasLost });
  return {
    lastZxid,
    zxid,
    snapshot: chain.snapshot?.name ?? null,
    epochs,
    endedSessions: [...heavy.values()],
    ...(salvaged && { salvaged: salvaged.applied, orphans: salvaged.orphans }),
    isExact,
    ...(skipped && { skipped }),
    oversized: oversizedIn(built, options.limit),
    damaged: [...ends.map(({ log, byte }) => ({ file: log.path, byte })), ...damaged],
    missing,
    async forEachLost(visit) {
      for (const { stranded, after } of ends) await forEachLost(stranded, after, options, visit);
      await forEachLost(plan.links, reached, options, (txn) => {
        if (salvaged?.failed.has(txn.zxid)) visit({ ...txn, cause: 'failed' });
      });
      await forEachLost(runs, reached, options, visit);
      for (const tail of tails) {
        const after = regainedUpTo(scan, tail);
        await forEachLost(linksOf(tail), after, options, (txn) => visit({ ...txn, cause: 'setAside' }));
      }
    },
    async write(folder) {
      await writeTree(path.join(folder, snapshotName(zxid)), { tree, sessions, lastZxid: zxid });
      if (epochs === null) return;
      for (const name of ['current', 'accepted'] as const)
        await writeSynced(path.join(folder, EPOCH_FILES[name]), String(epochs[name]));
    },
  };
}

function skippedOf(ends: readonly SkippedEnd[], { fitsDigest }: ChainTree): RepairedState['skipped'] {
  return {
    ends: ends.map(({ log, after, stranded }) => ({
      log: log.name,
      records: setAsideIn({ ...log, after, parts: stranded.map(({ run }) => run) }).records,
    })),
    isConfirmed: fitsDigest === true,
    async keep(folder) {
      for (const { log, byte: offset, after, stranded } of ends) {
        const end = stranded.at(-1)?.run.endByte;
        if (end !== undefined) await copyTail(log.path, { offset, end, after: after as Zxid }, folder);
      }
    },
  };
}

/** Returns the zxid up to which the server has synced one of these very logs; 0 if it is unknown. */
async function syncedZxid({ snapshotFolder, logs }: FolderScan): Promise<number> {
  const note = await readSyncedNote(snapshotFolder).catch(nullIfSystemError);
  for (const log of logs) {
    const synced = await syncedPartOf(log.path, note).catch(nullIfSystemError);
    if (synced?.isOriginal) return synced.zxid;
  }
  return 0;
}

function isMember({ texts }: FolderScan): boolean {
  return (texts.currentEpoch ?? texts['currentEpoch.tmp'] ?? texts.acceptedEpoch) !== undefined;
}

/** Returns the tails with transactions of which the logs and snapshots show no sign. */
export function lackedTails(scan: FolderScan): TailScan[] {
  return (scan.tails ?? []).filter((tail) => setAsideIn(tail).upTo > regainedUpTo(scan, tail));
}

/**
 * Returns the zxid up to which a leader has sent the transactions of a tail again. A later epoch proves nothing, because
 * its leader may have lacked them too. A standalone server gives their zxids to other transactions.
 */
function regainedUpTo(scan: FolderScan, tail: TailScan): number {
  if (!isMember(scan)) return tail.after;
  const logged = scan.logs.flatMap(linksOf).map(({ run }) => run.last.zxid);
  const epoch = epochIn(setAsideIn(tail).upTo);
  const held = [...logged, ...scan.snapshots.map(({ zxid }) => zxid)].filter(
    (zxid) => epochIn(zxid) <= epoch,
  );
  return held.reduce((most, zxid) => Math.max(most, zxid), tail.after);
}

/**
 * Chooses the copy's zxid and epochs.
 *
 * - A member whose history only got shorter keeps them, so that a member with more transactions wins the election.
 * - A tree that no other member has at this zxid gets a new epoch. Otherwise the others would take it for their own.
 * - So does a standalone server that lost transactions: it has no election to raise its zxid, and would refuse the
 *   clients that have seen the lost ones.
 */
function numbering(
  scan: FolderScan,
  lastZxid: number,
  lostZxids: readonly number[],
  { isAltered, hasLost }: { readonly isAltered: boolean; readonly hasLost: boolean },
): { zxid: Zxid; epochs: RepairedState['epochs'] } {
  const { texts } = scan;
  const stored = [texts.currentEpoch, texts['currentEpoch.tmp'], texts.acceptedEpoch];
  const hasEpochs = isMember(scan);
  const seen = [...stored.map((text) => numberIn(text?.line ?? '') ?? 0), ...lostZxids.map(epochIn)];
  const own = epochIn(lastZxid);
  const newest = seen.reduce((most, epoch) => (isEpoch(epoch + 1) ? Math.max(most, epoch) : most), own);
  if (isAltered || (hasLost && !hasEpochs)) {
    const epoch = newest + 1;
    return { zxid: makeZxid(epoch, 0), epochs: hasEpochs ? { current: epoch, accepted: epoch } : null };
  }
  return { zxid: lastZxid as Zxid, epochs: hasEpochs ? { current: own, accepted: newest } : null };
}

function damagedAfter(logs: readonly LogScan[], lastZxid: number): RepairedState['damaged'] {
  return [...new Set(logs)].flatMap(({ parts, path: file, zxid }) =>
    parts.flatMap((part) => {
      if (part.kind === 'run' || ['empty', 'header', 'magic', 'oversized'].includes(part.kind)) return [];
      return (part.previous?.zxid ?? zxid - 1) >= lastZxid ? { file, byte: part.byte } : [];
    }),
  );
}

function missingAfter(
  lastZxid: number,
  later: readonly { readonly run: Run }[],
  known: readonly number[],
): RepairedState['missing'] {
  const missing: { after: number; upTo: number }[] = [];
  let after = lastZxid;
  for (const { run } of later) {
    const upTo = missingUpTo(after, run.first.zxid, known);
    if (upTo !== null) missing.push({ after, upTo });
    after = Math.max(after, run.last.zxid);
  }
  const upTo = highestBetween(after, Number.POSITIVE_INFINITY, known);
  return upTo === null ? missing : [...missing, { after, upTo }];
}

function oversizedIn({ tree }: ChainTree, limit: number): RepairedState['oversized'] {
  for (const node of tree.subtree(tree.find('/')))
    if (tree.dataLength(node) > limit) return { path: tree.path(node), bytes: tree.dataLength(node) };
  return null;
}

async function forEachLost(
  runs: readonly LogChainLink[],
  lastZxid: number,
  { without, onRead }: RepairOptions,
  visit: (txn: LostRecord) => void,
): Promise<void> {
  // Two logs can hold the same transactions, if one is a copy of the other.
  const visited: Run[] = [];
  for (const { log, run } of runs) {
    if (run.last.zxid <= lastZxid && !without.includes(run.first.zxid)) continue;
    const twins = visited.filter(
      ({ first, last }) => first.zxid <= run.last.zxid && last.zxid >= run.first.zxid,
    );
    visited.push(run);
    await readRun(log.path, run, onRead, (entry) => {
      const mark = markAt(entry, 0);
      if (mark.zxid <= lastZxid && !without.includes(mark.zxid)) return;
      if (twins.some(({ first, last }) => first.zxid <= mark.zxid && mark.zxid <= last.zxid)) return;
      visit({ ...mark, ...summaryOf(entry) });
    });
  }
}

function summaryOf(entry: Uint8Array): Pick<LostRecord, 'op' | 'paths'> {
  try {
    const { header, body } = readEntry(new ByteReader(entry));
    const event = committedEvent(header, body, entry.length);
    if (event.type === 'committed') return { op: event.op, paths: event.paths };
  } catch (error) {
    if (!(error instanceof JuteError)) throw error;
  }
  return { op: '?', paths: [] };
}
