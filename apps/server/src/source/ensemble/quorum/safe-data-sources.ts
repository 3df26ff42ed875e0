import type { Reason } from '@vivarium/timeline';

/** Reasons why the election probe and the observer tap must stay off. A field is null if that source is safe. */
export interface UnsafeReasons {
  readonly probe: Reason | null;
  readonly tap: Reason | null;
}

const OLD: Reason = { code: 'oldProtocol' };
/** Before 3.5.4 an observer counts towards the quorum that agrees on an epoch (ZOOKEEPER-2959). */
const COUNTED: Reason = { code: 'observersCounted' };

/**
 * Returns why the election probe or the observer tap is unsafe with these ZooKeeper versions.
 * @param versions from `srvr`; null for members that have not reported theirs
 */
export function unsafeDataSources(versions: readonly (string | null)[]): UnsafeReasons {
  const oldest = versions.flatMap(numberOf).reduce((least, each) => Math.min(least, each), Number.MAX_VALUE);
  if (oldest < number(3, 5, 0)) return { probe: OLD, tap: OLD };
  return { probe: null, tap: oldest < number(3, 5, 4) ? COUNTED : null };
}

const number = (major: number, minor: number, patch: number): number =>
  (major * 1_000 + minor) * 1_000 + patch;

function numberOf(version: string | null): number[] {
  const parts = /^(\d+)\.(\d+)\.(\d+)/.exec(version ?? '');
  return parts === null ? [] : [number(Number(parts[1]), Number(parts[2]), Number(parts[3]))];
}
