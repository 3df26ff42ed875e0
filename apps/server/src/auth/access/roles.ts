import type { Right, Role } from '@vivarium/contract';

const ROLES: readonly Role[] = ['viewer', 'editor', 'operator', 'admin'];

/** The lowest role that grants each right. */
const LOWEST: Readonly<Record<Right, Role>> = {
  view: 'viewer',
  export: 'editor',
  edit: 'editor',
  operate: 'operator',
  maintain: 'operator',
  inspect: 'operator',
  unlock: 'operator',
  reveal: 'admin',
  audit: 'admin',
  connections: 'admin',
  admin: 'admin',
};

/** Returns the lowest role that grants a right. */
export function roleFor(right: Right): Role {
  return LOWEST[right];
}

export function grants(role: Role, right: Right): boolean {
  return ROLES.indexOf(role) >= ROLES.indexOf(LOWEST[right]);
}

/** Returns the role with the most rights; null if `roles` is empty. */
export function highest(roles: readonly Role[]): Role | null {
  return ROLES.findLast((role) => roles.includes(role)) ?? null;
}
