import { ENDS_FILE } from './log-walk.ts';
import type { FolderScan, LogScan, Run, SnapshotScan } from './scan-types.ts';
import { counterIn, epochIn, missingUpTo, namedZxids } from './zxid-order.ts';

/** A snapshot and the intact transactions that follow it without a gap, whether or not Apache would reach them. */
export interface Chain {
  /** Null if the logs seem to begin with the very first transaction. */
  readonly snapshot: SnapshotScan | null;
  readonly links: readonly { readonly log: LogScan; readonly run: Run }[];
  readonly last: number;
  /** The damaged ends of logs that it skips, as Apache does. */
  readonly skipped?: readonly SkippedEnd[];
}

/** The end of a log from an incomplete record on. */
export interface SkippedEnd {
  readonly log: LogScan;
  readonly byte: number;
  /** The chain's last transaction before it. */
  readonly after: number;
  /** The complete records in it that are later than `after`. */
  readonly stranded: Chain['links'];
}

export type LogChainLink = Chain['links'][number];

export function linksOf(log: LogScan): LogChainLink[] {
  return log.parts.flatMap((run) => (run.kind === 'run' ? { log, run } : []));
}

/** Returns the lowest zxid at which a chain's tree is exact. */
export function exactFrom({ snapshot }: Chain): number {
  if (snapshot === null) return 0;
  return counterIn(snapshot.reach) === 0 ? snapshot.zxid : snapshot.reach;
}

/** Returns the chains of all sound snapshots, best first: the longest, then an exact one, then the newest snapshot. */
export function chainsOf(scan: FolderScan, { skipsLogEnds = false } = {}): Chain[] {
  const sound = scan.snapshots.filter(({ isSound, zxid }) => isSound && Number.isSafeInteger(zxid));
  const known = namedZxids(scan);
  const from = (snapshot: SnapshotScan | null): Chain => chainFrom(scan, snapshot, known, skipsLogEnds);
  if (sound.length === 0) return [from(null)].filter(({ links }) => links.length > 0);
  const isExact = (chain: Chain): number => Number(exactFrom(chain) <= chain.last);
  return sound
    .map(from)
    .reverse()
    .sort((a, b) => b.last - a.last || isExact(b) - isExact(a));
}

function chainFrom(
  scan: FolderScan,
  snapshot: SnapshotScan | null,
  known: readonly number[],
  skipsLogEnds: boolean,
): Chain {
  const ends: SkippedEnd[] = [];
  const links: LogChainLink[] = [];
  let last = snapshot?.zxid ?? 0;
  let isAfterDamage = false;
  const chain = (): Chain => ({ snapshot, links, last, skipped: ends.filter(({ after }) => after < last) });
  for (const log of scan.logs) {
    for (const part of log.parts) {
      if (part.kind !== 'run') {
        // An interrupted write is usual before a change of epoch. Other damage may hide the epoch's last transactions.
        const isCrash = part.kind === 'torn' && part === log.parts.at(-1);
        const isBehind = (part.previous?.zxid ?? log.zxid) >= last;
        if (skipsLogEnds && !isCrash && ENDS_FILE.includes(part.kind)) {
          const stranded = linksOf(log).filter(({ run }) => run.byte > part.byte && run.last.zxid > last);
          if (isBehind || stranded.length > 0) ends.push({ log, byte: part.byte, after: last, stranded });
          break;
        }
        isAfterDamage ||=
          isBehind && !isCrash && !['empty', 'header', 'magic', 'oversized'].includes(part.kind);
        continue;
      }
      const next = part.first.zxid;
      if (part.last.zxid <= last) continue;
      const mayLack = isAfterDamage && epochIn(next) > epochIn(last);
      if (mayLack || missingUpTo(last, next, known) !== null || !Number.isSafeInteger(next)) return chain();
      links.push({ log, run: part });
      last = part.last.zxid;
      isAfterDamage = false;
    }
  }
  return chain();
}

/** Whether the chain passes through this zxid with an exact tree. */
export function passesThrough(chain: Chain, zxid: number): boolean {
  if (zxid < exactFrom(chain)) return false;
  const isLogged = chain.links.some(({ run }) => run.first.zxid <= zxid && zxid <= run.last.zxid);
  return isLogged || zxid === chain.snapshot?.zxid;
}
