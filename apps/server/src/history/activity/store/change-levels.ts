import type { EventLevel } from '@vivarium/contract';

const CONFIG_NAME =
  /(^|[^a-z])(conf|configs?|configuration|settings|flags)([^a-z]|$)|^(clusterprops|security|aliases)\.json$/i;
/** Occurs in every path with a `CONFIG_NAME`, and is much faster to test. */
const CONFIG_HINT = /conf|settings|flags|\.json/i;
const RECIPE_NAME = /(^|[^a-z])(locks?|queues?|leases|mutex)([^a-z]|$)/i;
/**
 * ZooKeeper appends ten digits to the name of a sequential znode. The first digit is 0 until the counter reaches a
 * billion.
 */
const SEQUENTIAL = /\/[^/]*0\d{9}(?:\/|$)/;

/** Returns the parent of the first sequential znode in a path; null if it has none. */
export function sequenceParentOf(path: string): string | null {
  const at = path.search(SEQUENTIAL);
  return at < 0 ? null : path.slice(0, at) || '/';
}

/** Returns the top-level znode of a path. */
export function topOf(path: string): string {
  const end = path.indexOf('/', 1);
  return end < 0 ? path : path.slice(0, end);
}

/** Whether a name in the path suggests configuration. Ignores names that are encoded URLs, such as Dubbo's. */
export function isConfigPath(path: string): boolean {
  if (!CONFIG_HINT.test(path)) return false;
  return path.split('/').some((name) => !name.includes('%') && CONFIG_NAME.test(name));
}

/**
 * Returns the level of a change that does not repeat. A new value counts as configuration, unless it belongs to a
 * recognised application, which keeps its state in values too.
 */
export function levelOfChange(op: string, path: string, isOfApplication: boolean): EventLevel {
  if (sequenceParentOf(path) !== null) return 'routine';
  if (isConfigPath(path)) return 'important';
  if (path.split('/').some((name) => RECIPE_NAME.test(name))) return 'routine';
  return op === 'setData' && !isOfApplication ? 'important' : 'notable';
}
