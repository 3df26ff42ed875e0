import { decodedName, joinPath, nameOf, parentOf, toAbsolutePath } from '../../../shared/path.ts';

/** A URL at the end of a typed path, such as `override://10.0.0.1/com.example.Service?disabled=true`. */
const URL_NAME = /(?<=^|\/)\s*[a-z][a-z\d+.-]*:\/\/.*$/is;

/** Encodes a URL as Dubbo's `URL.encode` does. That is Java's `URLEncoder`, whose bytes are those of an HTML form. */
function encodedUrl(url: string): string {
  return new URLSearchParams([['', url]]).toString().slice(1);
}

export function hasUrlName(typed: string): boolean {
  return URL_NAME.test(typed);
}

/** Turns a URL at the end of a typed path into one name. Its slashes would otherwise separate znodes. */
export function withUrlEncoded(typed: string): string {
  return typed.replace(URL_NAME, (url) => encodedUrl(url.trim()));
}

/** Returns a name as a user would type it: as its URL, if typing that gives exactly the name again. */
export function typedNameOf(name: string): string {
  const url = decodedName(name);
  return url != null && hasUrlName(url) && withUrlEncoded(url) === name ? url : name;
}

/** Returns the znode that a typed name starts from. As in zkCli, a leading slash means the root. */
export function parentFor(shown: string, typed: string): string {
  return typed.startsWith('/') && !typed.startsWith(`${shown}/`) ? '/' : shown;
}

/** Returns the path below `parent` that a typed name means. A whole path that begins with the parent's is not repeated. */
export function nameBelow(parent: string, typed: string): string {
  const path = withUrlEncoded(typed);
  return toAbsolutePath(path.startsWith(`${parent}/`) ? path.slice(parent.length) : path).slice(1);
}

/** Returns the path that a typed name or path means in a form that shows `folder`. */
export function resolvedPath(folder: string, typed: string): string {
  const path = withUrlEncoded(typed);
  return toAbsolutePath(path.startsWith('/') ? path : `${folder}/${path}`);
}

/** Returns a folder's path so that a name can be typed after it. */
export function withSlash(folder: string): string {
  return joinPath(folder, '');
}

/**
 * Returns where a copy or a move of `source` goes. As with `mv`, a name stays in the folder of the source, and a path
 * that ends in a slash means "into this znode".
 */
export function targetOf(source: string, typed: string): string {
  const path = resolvedPath(parentOf(source), typed);
  return withUrlEncoded(typed).endsWith('/') && source !== '/' ? joinPath(path, nameOf(source)) : path;
}

/** Returns the first edit of a suggested path. A whole path that is typed over its last name replaces all of it. */
export function firstEdit(suggested: string, edited: string): string {
  const folder = suggested.slice(0, suggested.lastIndexOf('/') + 1);
  return edited.startsWith(`${folder}/`) ? edited.slice(folder.length) : edited;
}
