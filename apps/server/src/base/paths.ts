import { parentOf as parentOrRoot } from '@vivarium/jute';

/** Returns the path of a child. */
export function below(path: string, name: string): string {
  return path === '/' ? `/${name}` : `${path}/${name}`;
}

/** Returns the path of the parent; null for the root. */
export function parentOf(path: string): string | null {
  return path === '/' ? null : parentOrRoot(path);
}

/** Returns the last part of a path; `/` for the root. */
export function nameOf(path: string): string {
  return path === '/' ? '/' : path.slice(path.lastIndexOf('/') + 1);
}

/** Replaces the path prefix `from` with `to`. */
export function moved(path: string, from: string, to: string): string {
  const rest = from === '/' ? path : path.slice(from.length);
  if (rest === '' || rest === '/') return to;
  return to === '/' ? rest : `${to}${rest}`;
}
