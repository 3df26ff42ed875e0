import type { Fault, Right } from '@vivarium/contract';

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
export interface AccessSearch {
  who?: string;
  right?: Right;
  on?: string;
  at?: string;
}

export function validateAccessSearch({ who, right, on, at }: Record<string, unknown>): AccessSearch {
  const known = RIGHTS.find((each) => each === right);
  return {
    ...(typeof who === 'string' && who !== '' ? { who } : {}),
    ...(known === undefined ? {} : { right: known }),
    ...(typeof on === 'string' ? { on } : {}),
    ...(typeof at === 'string' && at.startsWith('/') ? { at } : {}),
  };
}

/** Returns the path and query of the Access page that explains why an action was refused. */
export function whyAddress({ about, needs }: Fault): string {
  const { ensemble: on = null, path: at = null } = needs ?? {};
  const known = { right: about, ...(on === null ? {} : { on }), ...(at === null ? {} : { at }) };
  return `/access?${new URLSearchParams(known as Record<string, string>)}`;
}
