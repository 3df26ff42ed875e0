import { LOWEST_ROLE, type Right, type Role } from '@vivarium/contract';

const ROLES: readonly Role[] = ['viewer', 'editor', 'operator', 'admin'];

/** Returns the lowest role that grants a right. */
export function roleFor(right: Right): Role {
  return LOWEST_ROLE[right];
}

export function roleGrants(role: Role, right: Right): boolean {
  return ROLES.indexOf(role) >= ROLES.indexOf(LOWEST_ROLE[right]);
}

/** Returns the role with the most rights; null if `roles` is empty. */
export function highestRole(roles: readonly Role[]): Role | null {
  return ROLES.findLast((role) => roles.includes(role)) ?? null;
}
