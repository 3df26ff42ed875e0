import { type CompareBody, KEEPER_SYSTEM_PATH } from '@vivarium/contract';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { refuse } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import { ALWAYS_PROTECTED } from '../guard/safe-mode.ts';
import type { Sources } from '../jobs/read-subtree.ts';

/** An ensemble as one side of a comparison: its unmasked tree, with its own rights, masks and audit log. */
export interface Side extends Required<Sources>, MaskDeps {
  readonly writes: Pick<GuardedWrites, 'isKeeperSystem'>;
}

/** Finds the sides of one ensemble's comparisons. */
export class Sides {
  readonly here: Side;
  readonly #served: ReadonlyMap<string, Side>;

  /** @param served all ensembles of the server, by name */
  constructor(here: Side, served: ReadonlyMap<string, Side>) {
    this.here = here;
    this.#served = served;
  }

  /** @throws NO_RIGHT, also for an unknown name, so that the answer does not show which ensembles exist */
  other({ ensemble }: CompareBody, principal: Principal): Side {
    const side = ensemble === undefined ? this.here : this.#served.get(ensemble);
    if (side?.may(principal, 'view') !== true) throw refuse('NO_RIGHT', { about: 'view' });
    return side;
  }
}

/** Returns the root of the servers' own znodes, which are of no use in another ensemble. */
export function systemPathOf({ writes }: Partial<Pick<Side, 'writes'>>): string {
  return writes?.isKeeperSystem(KEEPER_SYSTEM_PATH) ? KEEPER_SYSTEM_PATH : ALWAYS_PROTECTED;
}
