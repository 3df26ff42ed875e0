/** Default ensemble name. Earlier releases used it in URLs for the first ensemble. */
const FIRST = 'local';

/** Base path of the server, with a trailing slash. It is `/` unless a proxy serves Vivarium under a prefix. */
export const base: string = pathOf(globalThis.document?.querySelector('base')?.getAttribute('href') ?? '/');

/** Returns the name of the ensemble in the path of a page; null for pages of the server itself. */
export function ensembleIn(pathname: string): string | null {
  const name = /^\/c\/([^/]+)/.exec(pathname)?.[1];
  return name === undefined ? null : decodeURIComponent(name);
}

const shown = ensembleIn(`/${(globalThis.location?.pathname ?? '/').slice(base.length)}`);

/** Whether this page is about the Vivarium server as a whole rather than about one ensemble. */
export const isHome: boolean = shown === null;

/** Name of the ensemble that this page shows. Constant, because switching ensembles reloads the page. */
export const here: string = shown ?? FIRST;

/**
 * Returns a browser storage key scoped to this ensemble. For the default ensemble, `local`, the key is unchanged, so
 * that values stored by earlier releases are still found.
 */
export function keyHere(key: string): string {
  return here === FIRST ? key : `${key}@${here}`;
}

/** Returns the URL of a page, given as `/c/NAME/…`. */
export function pageAddress(path: string): string {
  return base + path.slice(1);
}

/**
 * Returns the URL for an API path as written in the OpenAPI document (`/api/…`). On an ensemble's page, `/api` becomes
 * `/api/c/NAME`. Paths below `/api/server/` or `/api/c/`, and `/api/leave`, get no ensemble name.
 */
export function apiAddress(path: string): string {
  const isOfServer = isHome || /^\/api\/(server\/|c\/|leave$)/.test(path);
  return pageAddress(isOfServer ? path : `/api/c/${encodeURIComponent(here)}${path.slice('/api'.length)}`);
}

function pathOf(href: string): string {
  const path = href.replace(/^[a-z]+:\/\/[^/]+/i, '');
  return path.endsWith('/') ? path : `${path}/`;
}
