import { keeperReleaseOf } from '@vivarium/contract';

const LABEL_CHARS_MAX = 40;

/** Returns a release such as "3.9.6" as one number that sorts correctly. */
export function releaseOrdinal(release: string): number {
  const [major = 0, minor = 0, patch = 0] = release.split('.').map(Number);
  return major * 1_000_000 + minor * 1_000 + patch;
}

/** Whether a member is Vivarium's server, which names the release of Apache that it is compatible with. */
export function isOurs(version: string | null | undefined): boolean {
  return version?.includes('-vivarium') === true;
}

/** Returns the release of Apache's server, such as "3.9.6"; null for other servers. */
export function apacheRelease(version: string | null | undefined): string | null {
  return isOurs(version) ? null : (/^\d+\.\d+\.\d+/.exec(version ?? '')?.[0] ?? null);
}

/** Returns a reported version without its build details: "3.9.6", "Keeper 25.8.10.7" or "Vivarium 0.6.0". */
export function versionLabel(version: string): string {
  const keeper = keeperReleaseOf([{ version }]);
  if (keeper !== null) return `Keeper ${keeper}`.trim();
  if (isOurs(version)) return `Vivarium ${/-vivarium-?([\d.]*)/.exec(version)?.[1] ?? ''}`.trim();
  return apacheRelease(version) ?? version.slice(0, LABEL_CHARS_MAX);
}

/** Whether a release is in one of the ranges. A range includes its first release, but not its second. */
export function isWithin(release: string, ranges: readonly (readonly [string, string])[]): boolean {
  const at = releaseOrdinal(release);
  return ranges.some(([from, fixed]) => at >= releaseOrdinal(from) && at < releaseOrdinal(fixed));
}

/** Returns the heap limit of Apache's server from its answer to `envi`; null for other servers, and before 3.5. */
export function heapBytes(envi: ReadonlyMap<string, string>): number | null {
  if (apacheRelease(envi.get('zookeeper.version')) === null) return null;
  const megabytes = /^(\d+)MB$/.exec(envi.get('jvm.memory.max') ?? envi.get('os.memory.max') ?? '')?.[1];
  return megabytes === undefined ? null : Number(megabytes) * 2 ** 20;
}
