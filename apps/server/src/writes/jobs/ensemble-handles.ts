import { type CompareBody, KEEPER_SYSTEM_PATH } from '@vivarium/contract';
import type { MaskDeps } from '../../auth/access/masks.ts';
import { type MoveFilter, wasMasked } from '../../auth/access/past-rules.ts';
import { noRight } from '../../base/faults.ts';
import type { Principal } from '../../base/principal.ts';
import type { MaskPredicate } from '../../tree/masked-tree.ts';
import type { OwnLogins } from '../acl/own-login.ts';
import { ALWAYS_PROTECTED } from '../guard/always-protected.ts';
import type { GuardedWrites } from '../guard/guarded-writes.ts';
import { sourceEnsembleOf } from './job-paths.ts';
import type { JobSpec } from './job-spec.ts';
import type { JobTurns } from './job-turns.ts';
import type { Sources } from './read-subtree.ts';

/** An ensemble as one side of a comparison or a copy: its unmasked tree, with its own rights, masks and audit log. */
export interface EnsembleHandle extends Required<Sources>, MaskDeps {
  readonly writes: Pick<GuardedWrites, 'isKeeperSystem'>;
  readonly identity: OwnLogins;
  readonly turns: JobTurns;
}

/** Gives comparisons and copies access to the current ensemble and to the others. */
export class EnsembleHandles {
  readonly current: EnsembleHandle;
  readonly #served: ReadonlyMap<string, EnsembleHandle>;

  /** @param served all ensembles of the server, by name */
  constructor(current: EnsembleHandle, served: ReadonlyMap<string, EnsembleHandle>) {
    this.current = current;
    this.#served = served;
  }

  /** @throws NO_RIGHT, also for an unknown name, so that the answer does not show which ensembles exist */
  other({ ensemble }: Pick<CompareBody, 'ensemble'>, principal: Principal): EnsembleHandle {
    const handle = ensemble === undefined ? this.current : this.#served.get(ensemble);
    if (handle?.may(principal, 'view') !== true) throw noRight('view');
    return handle;
  }

  /** Returns the ensemble that has a job's `path`. Only a copy can have it in another ensemble. @throws NO_RIGHT */
  sourceOf(spec: JobSpec): EnsembleHandle {
    const ensemble = sourceEnsembleOf(spec);
    if (ensemble === null) return this.current;
    const handle = this.other({ ensemble }, spec.author);
    if (!handle.may(spec.author, 'export')) throw noRight('export');
    return handle;
  }

  /**
   * Returns which values of an export are masked where it was made. If that ensemble is not served, asks this one.
   * @param viewer limits the ensembles to those that this user may view
   */
  masksOfExport(
    { connection, atMs }: { readonly connection?: string; readonly atMs?: number },
    viewer?: Principal,
  ): MaskPredicate {
    const origins = [...this.#served.values()].filter(
      (each) => each.connection() === connection && (viewer === undefined || each.may(viewer, 'view')),
    );
    const all = (origins.length > 0 ? origins : [this.current]).map(({ rules }) => rules());
    return (path) =>
      all.some((each) =>
        atMs === undefined ? each.hasMask(path) : wasMasked(each, 'hasMask', path, { sinceMs: atMs }),
      );
  }

  /** Returns which values of a job's source are masked: all of them, if its ensemble is no longer served. */
  masksOfSource(spec: JobSpec, since: MoveFilter): MaskPredicate {
    const ensemble = sourceEnsembleOf(spec);
    const rules = (ensemble === null ? this.current : this.#served.get(ensemble))?.rules();
    return (path) => rules === undefined || wasMasked(rules, 'hasMask', path, since);
  }
}

/** Returns the root of the servers' own znodes, which are of no use in another ensemble. */
export function systemPathOf({ writes }: Partial<Pick<EnsembleHandle, 'writes'>>): string {
  return writes?.isKeeperSystem(KEEPER_SYSTEM_PATH) ? KEEPER_SYSTEM_PATH : ALWAYS_PROTECTED;
}
