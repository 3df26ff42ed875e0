import { parentOrNull } from '@vivarium/jute';
import type { Job } from '../writes/jobs/job.ts';
import type { ReadJobContext } from '../writes/jobs/job-context.ts';
import { readSubtree } from '../writes/jobs/read-subtree.ts';

const LISTED = 100;

interface SubtreeSize {
  readonly path: string;
  readonly bytes: number;
  nodes: number;
}

/** Finds the largest znodes, subtrees and lists of children. */
export async function sizeTree(job: Job<'sizes'>, context: ReadJobContext): Promise<void> {
  const { under } = job.spec.body;
  job.names('nodes', 'bytes', 'hidden');
  const own: { readonly path: string; readonly bytes: number; readonly children: number }[] = [];
  for await (const chunk of readSubtree(job, context, under, {
    data: false,
    acl: false,
    mayUseReplica: true,
  })) {
    for (const { path, stat, fault } of chunk) {
      job.add('nodes');
      job.add('bytes', stat.dataLength);
      if (fault !== null) job.add('hidden');
      own.push({ path, bytes: stat.dataLength, children: stat.numChildren });
    }
    job.advance(chunk.length);
  }
  job.expect(own.length);
  if (job.counted('hidden') > 0) job.endsPartly();
  // Sum subtree sizes in reverse order: children follow their parents, so each sum is complete before it is used.
  const sums = new Map<string, { bytes: number; nodes: number }>();
  for (const { path, bytes } of own) sums.set(path, { bytes, nodes: 1 });
  for (const { path } of own.toReversed()) {
    const sum = sums.get(path);
    const parent = path === under ? null : parentOrNull(path);
    const above = parent === null ? undefined : sums.get(parent);
    if (sum === undefined || above === undefined) continue;
    above.bytes += sum.bytes;
    above.nodes += sum.nodes;
  }
  const subtrees = [...sums].map(([path, sum]): SubtreeSize => ({ path, ...sum }));
  const nodes = own.map(({ path, bytes }): SubtreeSize => ({ path, bytes, nodes: 1 }));
  const lists = own.map(({ path, bytes, children }): SubtreeSize => ({ path, bytes, nodes: children }));
  list(
    job,
    'node',
    largest(nodes, ({ bytes }) => bytes),
  );
  list(
    job,
    'subtree',
    largest(subtrees, ({ bytes }) => bytes),
  );
  list(
    job,
    'children',
    largest(lists, ({ nodes: children }) => children),
  );
}

function list(job: Job<'sizes'>, what: string, sized: readonly SubtreeSize[]): void {
  for (const { path, bytes, nodes } of sized) job.item(what, path, { bytes, nodes });
}

function largest(all: SubtreeSize[], by: (sized: SubtreeSize) => number): SubtreeSize[] {
  return all
    .filter((each) => by(each) > 0)
    .sort((a, b) => by(b) - by(a))
    .slice(0, LISTED);
}
