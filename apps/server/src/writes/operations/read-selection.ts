import { inParallel } from '@vivarium/base';
import type { CleanupPlanBody, Revision, SelectionMarks, TickableRow } from '@vivarium/contract';
import { joinPath, type Stat } from '@vivarium/jute';
import { revisionOf } from '../../tree/listing/listing.ts';
import { bulkReader, orNull, type Refusal } from '../../tree/tree-reader.ts';
import { isOpenAcl } from '../acl/acl-rules.ts';
import type { Job } from '../jobs/job.ts';
import type { JobContext } from '../jobs/job-context.ts';
import { syncWithLeader } from '../jobs/read-subtree.ts';
import { markedBy } from '../jobs/selection.ts';
import { cheapStat } from '../plans/current-node.ts';

const IN_FLIGHT = 256;

/** A selection after its ticked znodes have been read anew. */
export interface CurrentSelection {
  /** The ticked znodes that are not as the user saw them. They count as unticked. */
  readonly skipped: readonly (readonly [why: 'changedSince' | 'gone', path: string])[];
  readonly stats: ReadonlyMap<string, Stat | Refusal>;
  /** With `SelectionOptions.aclFirst`: the ticked znodes whose stat came with the open ACL. */
  readonly openPaths: ReadonlySet<string>;
  readonly isChecked: (row: TickableRow) => boolean;
  /** Checks a later read, so that no change slips in while the plan is being made. */
  readonly hasChanged: (path: string, stat: Stat) => boolean;
}

interface SelectionOptions {
  /** Whether the znodes will be deleted, so that a change of their children counts too. */
  readonly deletes: boolean;
  /** Asks for each ACL first. For the open ACL, that one reply also gives the stat. */
  readonly aclFirst?: boolean;
}

/** Compares the ticked znodes of a request with the versions that the user saw: those of its marks, or of its listing. */
export async function readSelection(
  job: Job,
  context: JobContext,
  { path: top, selection, marks: given }: Pick<CleanupPlanBody, 'path' | 'selection' | 'marks'>,
  { deletes, aclFirst = false }: SelectionOptions,
): Promise<CurrentSelection> {
  const listed = selection && (await context.listings.get(selection.listing, top).selected(selection));
  const marks: SelectionMarks | undefined =
    listed?.map(({ name, stat }) => ({
      path: joinPath(top, name),
      isTicked: true,
      ...(stat && { seen: revisionOf(stat) }),
    })) ?? given;
  const revisions = new Map<string, Revision>(
    marks?.flatMap(({ path, seen }) => (seen ? [[path, seen]] : [])),
  );
  const hasChanged = (path: string, { czxid, version, pzxid }: Stat): boolean => {
    const seen = revisions.get(path);
    if (seen === undefined) return false;
    return (
      Number(seen.czxid) !== czxid || seen.version !== version || (deletes && Number(seen.pzxid) !== pzxid)
    );
  };
  const checked = marks?.filter(({ isTicked }) => isTicked) ?? [];
  if (checked.length > 0) await syncWithLeader(job, context);
  const tree = bulkReader(context.tree, job.reading());
  const openPaths = new Set<string>();
  const readStat = async (path: string, bytes?: number): Promise<Stat | Refusal> => {
    const read = aclFirst ? orNull(await tree.acl(path)) : null;
    // Any other ACL may be readable although the stat is not.
    if (read === null || !isOpenAcl(read.acl)) return cheapStat(tree, path, bytes);
    openPaths.add(path);
    return read.stat;
  };
  const stats = new Map(
    await inParallel([...checked.entries()], IN_FLIGHT, async ([index, { path }]) => {
      const listedStat = listed?.[index]?.stat;
      return [
        path,
        listedStat === null ? 'NOAUTH' : await job.withRetry(() => readStat(path, listedStat?.dataLength)),
      ] as const;
    }),
  );
  const skipped = new Map<string, 'changedSince' | 'gone'>();
  for (const [path, stat] of stats) {
    if (stat === 'NONODE') skipped.set(path, 'gone');
    else if (stat !== 'NOAUTH' && hasChanged(path, stat)) skipped.set(path, 'changedSince');
    if (skipped.has(path)) revisions.delete(path);
  }
  return {
    skipped: [...skipped].map(([path, why]) => [why, path]),
    stats,
    openPaths,
    isChecked: markedBy(
      marks?.map(({ path, isTicked }) => ({ path, isTicked: isTicked && !skipped.has(path) })),
    ),
    hasChanged,
  };
}
