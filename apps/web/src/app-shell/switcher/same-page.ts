import { fetchNodeOf } from '../../shared/api/tree.ts';
import { pageAddress } from '../../shared/http/address.ts';
import { ApiFault } from '../../shared/http/fault.ts';
import { parseSearchText, searchText } from '../search-text.ts';

/**
 * Query parameters that are kept when switching ensembles. Ids of members, sessions and jobs are dropped, and so is a
 * selected past time, because they are specific to one ensemble.
 */
const PRESERVED_PARAMS = new Set([
  'path',
  'tab',
  'as',
  'sort',
  'by',
  'range',
  'view',
  'q',
  'in',
  'under',
  'case',
  'panel',
  'word',
]);

/** Returns the URL of the current page in the ensemble `name`. */
export function samePage(name: string, { pathname, search }: { pathname: string; search: object }): string {
  const page = /^\/c\/[^/]+(\/recipes\/[^/]+|\/[^/]+)?/.exec(pathname)?.[1] ?? '';
  const retained = Object.entries(search).filter(
    ([key, value]) => PRESERVED_PARAMS.has(key) && typeof value === 'string',
  );
  return pageAddress(`/c/${encodeURIComponent(name)}${page}${searchText(Object.fromEntries(retained))}`);
}

/** Navigates to a URL of another ensemble. If the znode does not exist there, Tree opens where it was left. */
export async function openThere(name: string, address: string): Promise<void> {
  const [pathname = '', query = ''] = address.split('?');
  const { path, ...rest } = parseSearchText(query);
  const isGone = path !== undefined && path !== '/' && (await isMissing(name, path));
  const resumes = pathname.endsWith('/tree') && (isGone || (path ?? '/') === '/');
  location.assign(
    isGone || resumes ? pathname + searchText({ ...rest, ...(resumes && { resume: '1' }) }) : address,
  );
}

async function isMissing(name: string, path: string): Promise<boolean> {
  try {
    await fetchNodeOf(name, path);
    return false;
  } catch (error) {
    return error instanceof ApiFault && error.fault.code === 'NONODE';
  }
}
