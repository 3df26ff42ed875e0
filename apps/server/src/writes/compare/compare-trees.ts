import { type Visit, type WalkOptions, walk } from '@vivarium/client';
import { hasDigest, JOB_NODES_MAX } from '@vivarium/contract';
import { hex64, joinPath, movedPath } from '@vivarium/jute';
import { recordMaskedUse } from '../../auth/access/record-reveal.ts';
import { type Visibility, visibilityOf } from '../../auth/access/visibility.ts';
import { apiError } from '../../base/faults.ts';
import { bulkReader, valueBytes } from '../../tree/tree-reader.ts';
import { type EnsembleHandle, type EnsembleHandles, systemPathOf } from '../jobs/ensemble-handles.ts';
import type { Job } from '../jobs/job.ts';
import { readNode, type SubtreeNode, syncWithLeader } from '../jobs/read-subtree.ts';
import { mayHaveSequence, nodeDifference } from './node-difference.ts';

/** A subtree that exists on one side only. */
interface OneSidedSubtree {
  readonly what: 'onlyHere' | 'onlyOther';
  readonly path: string;
  nodes: number;
}

type Side = EnsembleHandle & Visibility;

interface Pair {
  readonly path: string;
  readonly here: SubtreeNode | null;
  readonly other: SubtreeNode | null;
  readonly hasSequence: boolean;
}

/** Compares two subtrees: data, ACLs, sequence counters and kinds. It reads both ensembles, not their replicas. */
export async function compareTrees(job: Job<'compare'>, ensembleHandles: EnsembleHandles): Promise<void> {
  const body = job.spec.body;
  const { author } = job;
  const [here, other] = [ensembleHandles.current, ensembleHandles.other(body, author)];
  const toOther = (path: string): string => movedPath(path, body.path, body.otherPath);
  job.names('differs', 'onlyHere', 'onlyOther', 'uncompared', 'equal', 'skipped');
  const auditHere = await begin(job, here, body.path);
  const auditOther = await begin(job, other, body.otherPath);
  job.digest([here, other].map(({ client }) => hex64(client().lastZxid)).join(' '));
  // Only the values that are compared count as used.
  const { onMaskedUse: _, ...viewer } = author;
  const forWalk = (side: EnsembleHandle): Side => ({
    ...side,
    ...visibilityOf(side, viewer),
    tree: bulkReader(side.tree, job.reading()),
  });
  const [ours, theirs] = [forWalk(here), forWalk(other)];
  const visit: Visit<Pair> = async (path) => {
    const [a, b] = await Promise.all([read(ours, path), read(theirs, toOther(path))]);
    if (a === null && b === null && path === body.path) throw apiError('NONODE');
    // The children of a znode that cannot be listed are unknown, not missing.
    const isListed =
      a === null || b === null || (a.node.value.is === 'denied') === (b.node.value.is === 'denied');
    const names = isListed ? [...new Set([...(a?.children ?? []), ...(b?.children ?? [])])].sort() : [];
    return {
      found: {
        path,
        here: a?.node ?? null,
        other: b?.node ?? null,
        hasSequence: mayHaveSequence(a?.children ?? [], b?.children ?? []),
      },
      next: names.map((name) => joinPath(path, name)),
      bytes: (a?.node.stat.dataLength ?? 0) + (b?.node.stat.dataLength ?? 0),
    };
  };
  const options: WalkOptions = {
    attempt: (round) => job.withRetry(round),
    async sizeOf(path) {
      const [a, b] = await Promise.all([valueBytes(ours.tree, path), valueBytes(theirs.tree, toOther(path))]);
      return a + b;
    },
  };
  const missing = new MissingSubtrees();
  try {
    for await (const { found, queued } of walk([body.path], visit, options)) {
      if (queued + job.view.done > JOB_NODES_MAX) throw apiError('TOO_MANY_NODES');
      // The author may have lost the right to view the other ensemble meanwhile.
      ensembleHandles.other(body, author);
      for (const { path, here: a, other: b, hasSequence } of found) {
        if ([a, b].every((node) => node === null || node.made.kind === 'ephemeral')) job.add('skipped');
        else if (a === null || b === null) job.add(missing.add(a === null ? 'onlyOther' : 'onlyHere', path));
        else {
          await auditHere(path);
          if (!ours.hides(path)) await auditOther(toOther(path));
          const isHashHidden =
            hasDigest(a.acl.entries ?? []) && ours.showsHashes(path) !== theirs.showsHashes(toOther(path));
          const { what, detail } = nodeDifference(a, b, { isHashHidden, hasSequence });
          job.add(what);
          const bytes = Math.max(a.stat.dataLength, b.stat.dataLength);
          if (what !== 'equal') job.item(what, path, { detail, bytes });
        }
      }
      job.advance(found.length);
    }
    job.expect(job.view.done);
    if (job.counted('uncompared') > 0) job.endsPartly();
  } finally {
    for (const { what, path, nodes } of missing.all) job.item(what, path, { nodes });
  }
}

/** Prepares one side, and returns a function that audits the first of its masked values that is compared. */
async function begin(
  job: Job<'compare'>,
  side: EnsembleHandle,
  root: string,
): Promise<(path: string) => Promise<void>> {
  await syncWithLeader(job, side);
  let isRecorded = false;
  return async (path) => {
    if (isRecorded || !side.rules().hasMask(path) || !side.may(job.author, 'reveal')) return;
    await recordMaskedUse(side, root, job.author);
    isRecorded = true;
    job.usesMasked = true;
  };
}

async function read(side: Side, path: string): ReturnType<typeof readNode> {
  const node = await readNode(side, path, { data: side.hides, acl: true });
  if (node === null || path !== '/') return node;
  return { ...node, children: node.children.filter((name) => `/${name}` !== systemPathOf(side)) };
}

/** Counts the znodes that exist on one side only, by the root of their subtree. Parents must be added first. */
class MissingSubtrees {
  readonly #byRoot = new Map<string, OneSidedSubtree>();

  get all(): OneSidedSubtree[] {
    return [...this.#byRoot.values()];
  }

  add(what: OneSidedSubtree['what'], path: string): OneSidedSubtree['what'] {
    for (let end = path.lastIndexOf('/'); end > 0; end = path.lastIndexOf('/', end - 1)) {
      const above = this.#byRoot.get(path.slice(0, end));
      if (above === undefined) continue;
      above.nodes += 1;
      return what;
    }
    this.#byRoot.set(path, { what, path, nodes: 1 });
    return what;
  }
}
