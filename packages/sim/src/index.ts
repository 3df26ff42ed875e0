export { type RegisterOperation, type RegisterState, step } from './checkers/linearizability/register.ts';
export { search } from './checkers/linearizability/search.ts';
export type { Boot, MemberFactory, SimMember } from './host/member-host.ts';
export { FAULT_KINDS } from './run/settings.ts';
export { simulate } from './run/simulate.ts';
export { INVARIANTS, type InvariantId } from './run/violation.ts';
