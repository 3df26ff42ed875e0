import { type CompareBody, KEEPER_SYSTEM_PATH } from '@vivarium/contract';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { type MoveFilter, pastRules } from '../../auth/access/past-rules.ts';
import { apiError } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import { ALWAYS_PROTECTED } from '../guard/always-protected.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import { sourceEnsembleOf } from './job-paths.ts';
import type { JobSpec } from './job-spec.ts';
import type { Sources } from './read-subtree.ts';

/** An ensemble as one side of a comparison or a copy: its unmasked tree, with its own rights, masks and audit log. */
export interface Side extends Required<Sources>, MaskDeps {
  readonly writes: Pick<GuardedWrites, 'isKeeperSystem'>;
}

/** Finds the sides of one ensemble's comparisons and copies. */
export class Sides {
  readonly here: Side;
  readonly #served: ReadonlyMap<string, Side>;

  /** @param served all ensembles of the server, by name */
  constructor(here: Side, served: ReadonlyMap<string, Side>) {
    this.here = here;
    this.#served = served;
  }

  /** @throws NO_RIGHT, also for an unknown name, so that the answer does not show which ensembles exist */
  other({ ensemble }: Pick<CompareBody, 'ensemble'>, principal: Principal): Side {
    const side = ensemble === undefined ? this.here : this.#served.get(ensemble);
    if (side?.may(principal, 'view') !== true) throw apiError('NO_RIGHT', { about: 'view' });
    return side;
  }

  /** Returns the side that has a job's `path`. Only a copy can have it in another ensemble. @throws NO_RIGHT */
  sourceOf(spec: JobSpec): Side {
    const ensemble = sourceEnsembleOf(spec);
    if (ensemble === null) return this.here;
    const side = this.other({ ensemble }, spec.author);
    if (!side.may(spec.author, 'export')) throw apiError('NO_RIGHT', { about: 'export' });
    return side;
  }

  /** Returns which values of a job's source are masked: all of them, if its ensemble is no longer served. */
  masksOfSource(spec: JobSpec, since: MoveFilter): MaskPredicate {
    const ensemble = sourceEnsembleOf(spec);
    const side = ensemble === null ? this.here : this.#served.get(ensemble);
    return side === undefined ? () => true : pastRules(side.rules(), since).isMasked;
  }
}

/** Returns the root of the servers' own znodes, which are of no use in another ensemble. */
export function systemPathOf({ writes }: Partial<Pick<Side, 'writes'>>): string {
  return writes?.isKeeperSystem(KEEPER_SYSTEM_PATH) ? KEEPER_SYSTEM_PATH : ALWAYS_PROTECTED;
}
