import type { RoutePath, RouteQuery } from '@vivarium/contract';
import { adoptFormerKeys } from './former-keys.ts';

/** Name of the embedded ensemble. */
const EMBEDDED = 'local';

/** Base path of the server, with a trailing slash. It is `/` unless a proxy serves Vivarium under a prefix. */
export const basePath: string = pathOf(
  globalThis.document?.querySelector('base')?.getAttribute('href') ?? '/',
);

/** Returns the name of the ensemble in the path of a page; null for pages of the server itself. */
export function ensembleIn(pathname: string): string | null {
  const name = /^\/c\/([^/]+)/.exec(pathname)?.[1];
  return name === undefined ? null : decodeURIComponent(name);
}

const shown = ensembleIn(`/${(globalThis.location?.pathname ?? '/').slice(basePath.length)}`);

/** Whether this page is about the Vivarium server as a whole rather than about one ensemble. */
export const isHome: boolean = shown === null;

/** Name of the ensemble that this page shows. Constant, because switching ensembles reloads the page. */
export const currentEnsemble: string = shown ?? EMBEDDED;

/** Identifies the ensemble in browser storage. Its name does not, because another run may give it to another ensemble. */
export const storageScope: string = globalThis.document?.documentElement.dataset.scope ?? currentEnsemble;
adoptFormerKeys(storageScope);

/**
 * Returns a browser storage key scoped to this ensemble. For the default ensemble, `local`, the key is unchanged, so
 * that values stored by earlier releases are still found.
 */
export function ensembleKey(key: string): string {
  return storageScope === EMBEDDED ? key : `${key}@${storageScope}`;
}

/** Returns the URL of a page, given as `/c/NAME/…`. */
export function pageAddress(path: string): string {
  return basePath + path.slice(1);
}

/** The query of a GET route as a caller writes it: an optional parameter may also be null or undefined. */
export type QueryParams<Path extends string, Declared = RouteQuery<`GET ${Path}`>> = {
  readonly [Name in keyof Declared]: undefined extends Declared[Name]
    ? Declared[Name] | null | undefined
    : Declared[Name];
};

/** The arguments after a route's path. The query may be omitted if the route requires no parameter. */
export type QueryArguments<Path extends string, Rest extends unknown[] = []> =
  Record<string, never> extends QueryParams<Path>
    ? [query?: QueryParams<Path>, ...Partial<Rest>]
    : [query: QueryParams<Path>, ...Partial<Rest>];

/**
 * Returns the URL of a GET route, such as a download. On an ensemble's page, `/api` becomes `/api/c/NAME`.
 * `ensemble` selects another ensemble than that of the page.
 */
export function getAddress<Path extends RoutePath<'GET'>>(
  path: Path,
  ...[query, ensemble]: QueryArguments<Path, [ensemble: string]>
): string {
  return apiAddress(path, ensemble) + queryText(query ?? {});
}

/** Returns the URL of a POST route, such as an upload. */
export function postAddress<Path extends RoutePath<'POST'>>(
  path: Path,
  query?: RouteQuery<`POST ${Path}`>,
): string {
  return apiAddress(path) + queryText(query ?? {});
}

/** Paths below `/api/server/`, and `/api/leave`, get no ensemble name. */
function apiAddress(path: string, ensemble: string | null = shown): string {
  if (ensemble === null || /^\/api\/(server\/|leave$)/.test(path)) return pageAddress(path);
  return pageAddress(path.replace(/^\/api/, () => `/api/c/${encodeURIComponent(ensemble)}`));
}

/** Returns the query string with its `?`, without null and undefined values; '' if no parameter has a value. */
function queryText(query: object): string {
  const given = Object.entries(query).filter(([, value]) => value !== undefined && value !== null);
  const pairs = given.map(([key, value]) => `${key}=${encodeURIComponent(String(value))}`);
  return pairs.length === 0 ? '' : `?${pairs.join('&')}`;
}

function pathOf(href: string): string {
  const path = href.replace(/^[a-z]+:\/\/[^/]+/i, '');
  return path.endsWith('/') ? path : `${path}/`;
}
