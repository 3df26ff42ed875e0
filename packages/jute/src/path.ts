const SLASH = 0x2f;

/** Returns the path of the parent: "/" for "/a" and for "/" itself. */
export function parentOf(path: string): string {
  // Hot path of every create and delete: a loop avoids the call into the JavaScript runtime that `lastIndexOf` needs.
  let slash = path.length - 1;
  while (slash > 0 && path.charCodeAt(slash) !== SLASH) slash--;
  return slash <= 0 ? '/' : path.slice(0, slash);
}

/** Returns the path of the parent; null for "/". For loops that climb to the root. */
export function parentOrNull(path: string): string | null {
  return path === '/' ? null : parentOf(path);
}

/** Returns the last part of a path: "b" for "/a/b", and "/" for "/". */
export function nameOf(path: string): string {
  return path === '/' ? '/' : path.slice(path.lastIndexOf('/') + 1);
}

/** Returns the path of a child. */
export function joinPath(parent: string, name: string): string {
  return parent === '/' ? `/${name}` : `${parent}/${name}`;
}

/**
 * Returns whether `path` is `top` or below it; "/apple" is not below "/app". Every path is within "/", and within "",
 * the chroot of a client that has none.
 */
export function isWithin(path: string, top: string): boolean {
  return path === top || top === '/' || (path.charCodeAt(top.length) === SLASH && path.startsWith(top));
}

/** Returns the path that `path` has after the subtree at `from`, which contains it, has moved to `to`. */
export function movedPath(path: string, from: string, to: string): string {
  const rest = from === '/' ? path : path.slice(from.length);
  if (rest === '' || rest === '/') return to;
  return to === '/' ? rest : `${to}${rest}`;
}

/** Returns the deepest path at or below which all `paths` lie. */
export function commonAncestor(paths: readonly string[]): string {
  let top = paths[0] ?? '/';
  for (const path of paths) while (top !== '/' && !isWithin(path, top)) top = parentOf(top);
  return top;
}

/** Whether `path` is at or below one of `tops`. */
export function isWithinAny(path: string, tops: ReadonlySet<string>): boolean {
  for (let up: string | null = path; up !== null; up = parentOrNull(up)) if (tops.has(up)) return true;
  return false;
}

/** Returns the paths that lie below none of the others, sorted and each once. */
export function topmostPaths(paths: readonly string[]): string[] {
  const all = new Set(paths);
  return [...all].filter((path) => path === '/' || !isWithinAny(parentOf(path), all)).sort();
}
