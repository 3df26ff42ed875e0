import { lineName } from '@vivarium/base';
import { nameOf, parentOf } from '@vivarium/jute';
import type { SubtreeNode } from '../jobs/read-subtree.ts';

/**
 * Finds the znodes of unknown kind that look like containers. Curator creates containers without data, as the parents
 * of the ephemeral or sequential znodes of its recipes. ClickHouse Keeper reveals its containers.
 */
export class LikelyContainers {
  readonly #emptyParents = new Set<string>();

  /** Notes the next znode of a walk, parents first. Returns true for the first child that gives its parent away. */
  see({ path, stat, made }: SubtreeNode): boolean {
    if (!made.isKnown && stat.dataLength === 0 && stat.numChildren > 0 && stat.isKeeper !== true)
      this.#emptyParents.add(path);
    const parent = parentOf(path);
    if (!this.#emptyParents.has(parent)) return false;
    return (
      (made.kind === 'ephemeral' || lineName(nameOf(path)) !== null) && this.#emptyParents.delete(parent)
    );
  }
}
