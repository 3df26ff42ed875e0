import { absolute, joinPath, nameOf } from '../../../shared/path.ts';

/** Returns the path below `parent` that a typed name means. A whole path that begins with the parent's is not repeated. */
export function nameBelow(parent: string, typed: string): string {
  return absolute(typed.startsWith(`${parent}/`) ? typed.slice(parent.length) : typed).slice(1);
}

/** Returns where a copy or a move of `source` goes. As with `mv`, a path that ends in a slash means "into this znode". */
export function targetOf(source: string, typed: string): string {
  return typed.endsWith('/') && source !== '/' ? joinPath(absolute(typed), nameOf(source)) : absolute(typed);
}
