import type { Field } from './field.ts';
import { texts } from './field-types.ts';

/** Separates paths that were written as one. A space or comma inside a name, as in `/a b`, is none. */
const SEPARATOR = /\s+-\s+|[\s,;]+(?=\/|$)|[,;]\s+/;
const PATTERN = /\*|\{.*,.*\}/;

/** Probable meaning of a mistyped path. */
interface PathCorrection {
  readonly mistake: string;
  /** Subtrees that contain all that may have been meant. */
  readonly meant: readonly string[];
}

function mistyped(written: string): PathCorrection | null {
  const parts = written.split(SEPARATOR).filter((part) => part !== '');
  const meant = [...new Set(parts.map(subtreeOf))];
  if (meant.length === 1 && meant[0] === written) return null;
  const mistake =
    parts.length > 1
      ? 'is read as one path, not a list'
      : PATTERN.test(written)
        ? 'is not treated as a pattern; a path already includes its whole subtree'
        : 'is not a normalized path';
  return { mistake: `"${written}" ${mistake}`, meant };
}

/** Resolves `//`, `.` and `..`, and cuts the path before its first name with a pattern. */
function subtreeOf(path: string): string {
  const names: string[] = [];
  for (const name of path.split('/')) {
    if (PATTERN.test(name)) break;
    if (name === '..') names.pop();
    else if (name !== '' && name !== '.') names.push(name);
  }
  return `/${names.join('/')}`;
}

/**
 * Returns the paths to hide or protect for one that somebody typed: itself, because a znode can have such a name, and
 * all that they may have meant. Calls `onMistake` if there is more than itself.
 */
export function widenedPath(
  written: string,
  onMistake: (mistake: string, meant: readonly string[]) => void,
): readonly string[] {
  const found = mistyped(written);
  if (found === null) return [written];
  onMistake(found.mistake, found.meant);
  return [...found.meant, written];
}

/** Whether the only patterns in a path are segments that are exactly `*`. In a mask, each matches one name. */
export function hasWildcards(path: string): boolean {
  const named = path.replace(/\/\*(?=\/|$)/g, '/name');
  return named !== path && mistyped(named) === null;
}

function znodePaths(description: string): Field<readonly string[]> {
  return texts(description, 'A path.', (path) =>
    /^\/(?:.*[^/])?$/s.test(path)
      ? null
      : `${path} is not a valid path: it must start with / and have no trailing slash`,
  );
}

/** Declares paths that are guarded. A mistyped one guards all that it may mean. */
export function guardedPaths(description: string, effect: 'hidden' | 'protected'): Field<readonly string[]> {
  return znodePaths(description).map((paths, at): readonly string[] => {
    // An unset variable in a template leaves the key like this.
    if (at.isEmpty && at.isMissing)
      throw at.wrong('has no value: add paths, such as [/a, /b], or use [] for none');
    const items = at.items();
    return paths.flatMap((path, index) =>
      effect === 'hidden' && hasWildcards(path)
        ? path
        : widenedPath(path, (mistake, meant) =>
            items[index]!.warn(
              `${mistake}: use [${meant.join(', ')}]. Until then, all of those paths are ${effect}`,
            ),
          ),
    );
  });
}

/** Declares paths at which something is allowed. A mistyped one allows only what it says. */
export function allowedPaths(description: string): Field<readonly string[]> {
  return znodePaths(description).map((paths, at) => {
    for (const [index, item] of at.items().entries()) {
      const found = mistyped(paths[index]!);
      if (found !== null)
        item.warn(
          `${found.mistake}: use [${found.meant.join(', ')}]. Until then, no writes are allowed there`,
        );
    }
    return paths;
  });
}
