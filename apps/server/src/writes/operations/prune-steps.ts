import { inParallel } from '@vivarium/base';
import { isWithin, joinPath, parentOf, sortByName } from '@vivarium/jute';
import { bulkReader, namesOf } from '../../tree/tree-reader.ts';
import { readSubtree, type SubtreeNode, type WalkWants } from '../jobs/read-subtree.ts';
import type { CurrentNodeResult } from '../plans/current-node.ts';
import type { PlannerContext } from '../plans/plan-draft.ts';
import { contentOf } from '../plans/step.ts';
import type { StepChecks } from '../plans/step-checks.ts';
import type { WantedNode } from '../plans/wanted-node.ts';
import { planDeletes } from './delete-steps.ts';
import type { NodeToDelete } from './delete-warnings.ts';

const IN_FLIGHT = 128;

/** Finds the subtrees that exist only in the target of an import or a restore. */
export class ExtraSubtrees {
  readonly #root: string;
  readonly #wanted = new Set<string>();
  /** The znodes of the target that have children, and whose children in the source are known. */
  readonly #parents: string[] = [];

  constructor(root: string) {
    this.#root = root;
  }

  /** Notes a znode of the source, and what is at its path. */
  see({ path, kind, isHidden, isImplied }: WantedNode, current: CurrentNodeResult): void {
    if (!isWithin(path, this.#root) || this.#wanted.has(path)) return;
    this.#wanted.add(path);
    if (current === null || isHidden === true || kind === 'ephemeral') return;
    // An unreadable znode already has its row, unless the source only implies it.
    if (!isImplied && (current === 'NOAUTH' || current.value.is === 'denied')) return;
    if (current === 'NOAUTH' || current.stat.numChildren > 0) this.#parents.push(path);
  }

  /** Returns their roots, once all of the source has been seen. */
  async roots({ job, context, draft }: PlannerContext): Promise<string[]> {
    const tree = bulkReader(context.tree, job.reading());
    const lists = await inParallel(this.#parents, IN_FLIGHT, async (parent) => {
      const names = await job.withRetry(() => namesOf(tree, parent));
      if (names === 'NOAUTH') draft.leaveOut('failed', parent, names);
      if (typeof names === 'string') return [];
      const extra = names.filter((name) => !this.#wanted.has(joinPath(parent, name)));
      return sortByName(extra).map((name) => joinPath(parent, name));
    });
    return lists.flat();
  }
}

export interface PruneOptions {
  /** Says why the source tells nothing about a subtree, which is then kept unread; null if it does. */
  readonly whyUnknown?: (path: string) => string | null;
  /** Keeps the znodes that were written after this transaction. */
  readonly seenUntilZxid?: number;
}

export interface ExtraNodes {
  /** The znodes to delete, parents first. */
  readonly prunable: readonly NodeToDelete[];
  /** The znodes that must stay, and why. */
  readonly kept: ReadonlyMap<string, string>;
}

/** Reads subtrees that a source lacks, and decides what pruning deletes. A znode that must stay keeps its ancestors. */
export async function readExtraNodes(
  { job, context }: Pick<PlannerContext, 'job' | 'context'>,
  roots: readonly string[],
  { whyUnknown = () => null, seenUntilZxid = Infinity }: PruneOptions,
  onRead?: (nodes: number) => void,
): Promise<ExtraNodes> {
  const { hasMask } = context.ensembleHandles.current.rules();
  const kept = new Map<string, string>();
  const isHeld = (path: string): boolean => {
    const why = whyUnknown(path);
    if (why !== null) kept.set(path, why);
    return why === null;
  };
  const whyKept = ({ path, stat, made, acl, fault }: SubtreeNode): string | null => {
    if (made.kind === 'ephemeral') return 'pruneEphemeral';
    if (hasMask(path)) return 'pruneMasked';
    if (fault !== null || acl.is !== 'known') return 'pruneUnreadable';
    return stat.mzxid > seenUntilZxid ? 'changedSince' : null;
  };
  const found: NodeToDelete[] = [];
  const wants: WalkWants = { data: false, acl: true, tops: roots.filter(isHeld), only: isHeld };
  for await (const chunk of wants.tops?.length === 0 ? [] : readSubtree(job, context, '/', wants)) {
    for (const node of chunk) {
      const why = whyKept(node);
      if (why === null) found.push({ path: node.path, stat: node.stat, made: node.made });
      else kept.set(node.path, why);
    }
    onRead?.(chunk.length);
  }
  const staying = new Set<string>();
  for (const path of kept.keys())
    for (let up = parentOf(path); up !== '/' && !staying.has(up); up = parentOf(up)) staying.add(up);
  for (const { path } of found) if (staying.has(path)) kept.set(path, 'pruneParent');
  return { prunable: found.filter(({ path }) => !staying.has(path)), kept };
}

/** Plans deleting subtrees that a source lacks, and lists the znodes that must stay as `kept`. */
export async function planPrune(
  planning: PlannerContext,
  checks: StepChecks,
  roots: readonly string[],
  options: PruneOptions = {},
): Promise<void> {
  const { job, draft } = planning;
  const { prunable, kept } = await readExtraNodes(planning, roots, options, (nodes) => job.advance(nodes));
  for (const [path, why] of kept) draft.leaveOut('kept', path, why);
  draft.report.names('delete');
  const groups: NodeToDelete[][] = [];
  const groupOf = new Map<string, NodeToDelete[]>();
  for (const node of prunable) {
    const group = groupOf.get(parentOf(node.path)) ?? [];
    if (group.push(node) === 1) groups.push(group);
    groupOf.set(node.path, group);
    draft.report.add('delete');
    draft.report.item('delete', node.path, { bytes: node.stat?.dataLength ?? null });
  }
  const childrenFirst = groups.map((group) => group.reverse());
  await planDeletes(planning, checks, childrenFirst, (stat) => ({
    numChildren: stat.numChildren,
    ...contentOf(stat),
  }));
}
