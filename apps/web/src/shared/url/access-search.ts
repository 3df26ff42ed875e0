import type { Fault, Right } from '@vivarium/contract';
import { oneOf, path, searchValidator, text } from './search-validator.ts';

const RIGHTS: readonly Right[] = [
  'view',
  'export',
  'edit',
  'operate',
  'unlock',
  'reveal',
  'audit',
  'admin',
  'connections',
  'backup',
];

/** URL state of the Access page: the user, action, ensemble and path to check. */
export const validateAccessSearch = searchValidator({
  who: text,
  right: oneOf(...RIGHTS),
  on: text,
  at: path,
});
export type AccessSearch = ReturnType<typeof validateAccessSearch>;

/** Returns the path and query of the Access page that explains why an action was refused. */
export function whyAddress({ details, needs }: Fault): string {
  const { ensemble: on = null, path: at = null } = needs ?? {};
  const search = { right: details?.right, ...(on === null ? {} : { on }), ...(at === null ? {} : { at }) };
  return `/access?${new URLSearchParams(search as Record<string, string>)}`;
}
