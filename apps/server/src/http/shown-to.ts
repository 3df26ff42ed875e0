import type { Change } from '@vivarium/contract';
import type { Principal } from '../base/principal.ts';
import { type GuardViewDeps, guardFor } from './guard-for.ts';

/** Returns a function that adapts a streamed change to one user: adds the user's rights. */
export function shownTo(deps: GuardViewDeps, principal: Principal): (change: Change) => Change {
  return (change) => {
    if (change.kind === 'guard') return { kind: 'guard', guard: guardFor(deps, principal) };
    return change;
  };
}
