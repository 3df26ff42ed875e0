const SLASH = 0x2f;

/** Returns the path of the parent: "/" for "/a" and for "/" itself. */
export function parentOf(path: string): string {
  // Hot path of every create and delete: a loop avoids the call into the JavaScript runtime that `lastIndexOf` needs.
  let slash = path.length - 1;
  while (slash > 0 && path.charCodeAt(slash) !== SLASH) slash--;
  return slash <= 0 ? '/' : path.slice(0, slash);
}
