import type { Names } from '../application.ts';

const namesIn = (path: string): string[] => path.split('/').filter((name) => name !== '');

/** Matches a name against a pattern in which `*` stands for any characters. It takes linear time for any name. */
function fits(name: string, pattern: string): boolean {
  const [first = '', ...pieces] = pattern.split('*');
  const last = pieces.pop();
  if (last === undefined) return name === pattern;
  let at = name.startsWith(first) ? first.length : -1;
  for (const piece of pieces) {
    const found = at === -1 ? -1 : name.indexOf(piece, at);
    at = found === -1 ? -1 : found + piece.length;
  }
  return at !== -1 && name.length - last.length >= at && name.endsWith(last);
}

/** Returns the names that a `ZnodeKind`'s pattern captures from a path; null if it does not match. */
export function matchZnode(pattern: string, root: string, path: string): Names | null {
  const [top, wanted, names] = [namesIn(root), namesIn(pattern), namesIn(path)];
  for (; wanted[0] === '..'; wanted.shift()) if (top.pop() === undefined) return null;
  if (top.some((name, at) => names[at] !== name)) return null;
  const rest = names.slice(top.length);
  const isOpen = wanted.at(-1) === '**';
  if (isOpen) wanted.pop();
  if (isOpen ? rest.length < wanted.length : rest.length !== wanted.length) return null;
  const captured: Record<string, string> = { root };
  for (const [at, part] of wanted.entries()) {
    const name = rest[at] as string;
    if (part.startsWith(':')) captured[part.slice(1)] = name;
    else if (!fits(name, part)) return null;
  }
  return captured;
}

/** Returns a test for the znodes that these globs of `ZnodeKind.secret` match, and for all below them. */
export function matcherOf(globs: readonly string[]): (path: string) => boolean {
  const sourceOf = (name: string): string =>
    `/(?=[^/])${name.replace(/[^\w*]/g, '\\$&').replaceAll('*', '[^/]*')}`;
  const patterns = globs.map((glob) =>
    namesIn(glob)
      .filter((part) => part !== '**')
      .map(sourceOf)
      .join(''),
  );
  // A team server tests every path that it reads.
  const pattern = new RegExp(`(?:${patterns.join('|') || '(?!)'})(?:/|$)`);
  return (path) => pattern.test(path);
}
