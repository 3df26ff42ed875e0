import {
  type ApacheStart,
  chainsOf,
  lackedTails,
  type Problem,
  passesThrough,
  type TailScan,
} from '@vivarium/host';
import { OpCode } from '@vivarium/jute';
import type { Examination, MemberData } from './examine.ts';

export const stopsOf = ({ start }: MemberData): Problem[] =>
  start.problems.filter(({ effect }) => effect === 'stops');

export const isLossy = ({ start }: MemberData): boolean =>
  start.problems.some(({ effect }) => effect === 'loses');

/** Whether it has a session whose end will stop the ensemble. */
export const isHeavy = ({ tree }: MemberData): boolean => tree !== null && tree.heavy.size > 0;

export const isSessionEnd = ({ kind, txn }: Problem): boolean =>
  kind === 'log-oversized' && txn?.type === OpCode.closeSession;

export const isEnsembleMember = ({ scan: { texts } }: MemberData): boolean =>
  (texts.currentEpoch ?? texts.acceptedEpoch) !== undefined;

/** Returns the tails with transactions that the copy's tree may lack. */
export const lackedOf = ({ scan }: MemberData): TailScan[] => lackedTails(scan);

/** Returns the names of the files that have readable transactions which the copy's tree lacks. */
export function salvageableOf(copy: MemberData): string[] {
  const { scan, tree } = copy;
  const last = tree?.lastZxid ?? Number.POSITIVE_INFINITY;
  const skipped = (copy.chain?.skipped ?? []).filter(({ stranded }) => stranded.length > 0);
  const broken = scan.logs
    .filter((log) => !skipped.some((end) => end.log === log))
    .find(({ parts }) => parts.some((part) => part.kind === 'run' && part.last.zxid > last));
  const doubtful = skipped.filter(({ after }) => !hasGoneOnFrom(copy, after)).map(({ log }) => log);
  const files = new Set([...doubtful, ...(broken === undefined ? [] : [broken]), ...lackedOf(copy)]);
  return [...files].map(({ name }) => name);
}

/** Whether the digest, or a later log with the next zxid, proves that the server dropped what it had logged after `zxid`. */
function hasGoneOnFrom({ tree, chain }: MemberData, zxid: number): boolean {
  return tree?.fitsDigest === true || (chain?.links ?? []).some(({ run }) => run.first.zxid === zxid + 1);
}

/** Whether a problem shows a trace of transactions after `zxid`. */
export function hidesLater({ kind, previous, missing }: Problem, zxid: number): boolean {
  return (missing?.upTo ?? 0) > zxid || (kind !== 'log-oversized' && (previous?.zxid ?? -1) >= zxid);
}

/** Whether the files show a trace of transactions after `zxid`. */
export function mayHaveMore({ lastZxid, problems }: ApacheStart, zxid: number): boolean {
  return lastZxid > zxid || problems.some((problem) => hidesLater(problem, zxid));
}

/** Returns the copies whose tree differs from the others, as far as a majority or the digests in the logs show it. */
export function outliersOf({ copies, reference }: Examination): MemberData[] {
  const differing = copies.filter(({ comparison }) => comparison?.isSame === false);
  if (reference === null || differing.length === 0) return [];
  const agreeing = copies.filter((copy) => copy === reference || copy.comparison?.isSame === true);
  if (agreeing.length > differing.length) return differing;
  const fit = (these: readonly MemberData[], fits: boolean) =>
    these.every(({ tree }) => tree?.fitsDigest === fits);
  if (fit(agreeing, true) && fit(differing, false)) return differing;
  return fit(agreeing, false) && fit(differing, true) ? agreeing : [];
}

/**
 * Returns the common zxid from which a copy goes on in another way than the reference; null if it does not. Joining
 * would cut off the rest.
 */
export function forkOf({ tree, comparison }: MemberData, reference: MemberData | null): number | null {
  if (comparison?.isSame !== true || tree === null || reference?.chain == null) return null;
  const isForked =
    tree.lastZxid > comparison.zxid &&
    reference.chain.last > tree.lastZxid &&
    !hasLogged(reference, tree.lastZxid) &&
    isLoggedWithoutGap(reference, comparison.zxid, tree.lastZxid);
  return isForked ? comparison.zxid : null;
}

/**
 * Whether the logs of a copy lead from `from` to beyond `to`. They do not after a purge, or if the member got that part
 * from its leader as a snapshot, which lies between two logged transactions.
 */
function isLoggedWithoutGap(copy: MemberData, from: number, to: number): boolean {
  return chainsOf(copy.scan).some((chain) => {
    const next = chain.links.find(({ run }) => run.last.zxid > to)?.run.first.zxid;
    if (next === undefined || !passesThrough(chain, from)) return false;
    return !copy.scan.snapshots.some(({ zxid }) => zxid >= to && zxid < next);
  });
}

function hasLogged({ scan }: MemberData, zxid: number): boolean {
  return scan.logs.some(({ parts }) =>
    parts.some((part) => part.kind === 'run' && part.first.zxid <= zxid && zxid <= part.last.zxid),
  );
}

/** Returns the copies that can be started as they are. */
export function fitCopies(examined: Examination): MemberData[] {
  const outliers = outliersOf(examined);
  return examined.copies.filter(
    (copy) => copy.start.starts && !isLossy(copy) && !isHeavy(copy) && !outliers.includes(copy),
  );
}

/** Returns the copy with the highest readable zxid; among equals, the first of `preferred`. */
export function newestOf(copies: readonly MemberData[], preferred: readonly MemberData[]): MemberData | null {
  const readable = [...preferred.filter((copy) => copies.includes(copy)), ...copies];
  const lastOf = (copy: MemberData | null): number => copy?.tree?.lastZxid ?? -1;
  return readable.reduce<MemberData | null>(
    (most, copy) => (lastOf(copy) > lastOf(most) ? copy : most),
    null,
  );
}
