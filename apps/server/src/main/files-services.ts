import { randomInt } from 'node:crypto';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { LazyRead } from '@vivarium/backups';
import type { CopyPart, OpenedCopyView } from '@vivarium/contract';
import { type PastTree, PastTrees } from '@vivarium/observe';
import type { CloseStack } from '@vivarium/platform';
import { Masks } from '../auth/access/masks.ts';
import { rulesOfOne } from '../auth/access/rules.ts';
import { visibilityOf } from '../auth/access/visibility.ts';
import type { Author } from '../base/author.ts';
import { apiError } from '../base/faults.ts';
import type { EnsembleAuthorizer } from '../base/principal.ts';
import { openFilesActivity } from '../history/activity/files-activity.ts';
import type { Activity } from '../history/activity/open-activity.ts';
import { type PastReaders, readersOf, type TreeReaders } from '../history/past/moment.ts';
import { openPastReader } from '../history/past/open-past.ts';
import { readHandlers } from '../read-jobs/read-handlers.ts';
import { TxnHistoryReader } from '../source/ensemble/txns/txn-history.ts';
import { type OpenedCopy, OWNER_OF_FILES } from '../source/opened-copy.ts';
import { snapshotSource } from '../source/snapshot-source.ts';
import { StreamHub } from '../stream/hub.ts';
import { TreeIndex } from '../tree/index/tree-index.ts';
import { LargestNodesList } from '../tree/largest-nodes.ts';
import { ListingCache } from '../tree/listing/listings.ts';
import { NameFinder } from '../tree/name-finder.ts';
import { NameListing } from '../tree/name-listing.ts';
import { replicaTree } from '../tree/replica-tree.ts';
import { fixedJobContext } from '../writes/jobs/job-moment.ts';
import { JobRunner } from '../writes/jobs/job-runner.ts';
import type { SharedServices } from './shared.ts';

export interface CopyOptions {
  readonly copy: OpenedCopy;
  readonly copies: readonly OpenedCopy[];
  /** Temporary folder for this copy's index and exports. */
  readonly dir: string;
}

/** Creates the services that show one member's files. They are those of a live ensemble that only read. */
export async function assembleCopy(
  { copy, copies, dir }: CopyOptions,
  shared: SharedServices,
  stack: CloseStack,
) {
  const { wallMs, aliases, audit, log } = shared;
  const { name } = copy.files;
  await mkdir(dir, { mode: 0o700 });
  const hub = stack.use(new StreamHub(wallMs));
  const rules = () => rulesOfOne(null);
  const masks = new Masks(rules, () => undefined);
  const may: EnsembleAuthorizer = (principal, right, path) => shared.may(principal, right, name, path);
  const aliasOf = (session: bigint) => aliases.of(session);
  const reading = openTreeServices(copy, { masks, shared }, stack);
  const { past, listings } = reading;
  const index = await openFilesActivity({ dir, history: copy.history, aliases, audit, wallMs, log }, stack);
  const activity: Omit<Activity, 'events'> = {
    // Files were never watched.
    latest: async () => ({ entries: [], more: false, watchedFromMs: null }),
    outages: () => ({ members: [], missedElections: [] }),
    clients: async (query) => (await index.get()).clients(query),
    page: async (query) => (await index.get()).page(query),
    groups: async (query) => (await index.get()).groups(query),
    writes: async (query) => (await index.get()).writes(query),
  };
  const jobContext = {
    listings,
    aliasOf,
    wallMs,
    connection: () => name,
    visibilityOf: (author: Author) => visibilityOf({ rules, may: () => true }, author),
    pastAt: past.treeAt,
  };
  const jobs = await JobRunner.open({
    dir: join(dir, 'jobs'),
    handlers: (jobs) =>
      readHandlers(async () => fixedJobContext({ ...jobContext, jobs }, await copy.present())),
    audit,
    connection: () => name,
    undoOf: async () => null,
    wallMs,
    onChange: (job) => hub.publish({ kind: 'job', job }),
    log,
  });
  return {
    ...shared,
    ...reading,
    name,
    connection: () => name,
    may,
    rules,
    hub,
    activity,
    jobs: stack.use(jobs),
    openedCopy: (read?: CopyPart) => viewOf(copy, copies, index, read),
  };
}

/** Creates the readers of the last tree and of earlier ones. Each waits until the last tree is loaded. */
function openTreeServices(
  copy: OpenedCopy,
  { masks, shared: { wallMs, aliases } }: { masks: Masks; shared: SharedServices },
  stack: CloseStack,
) {
  const isMasked = masks.hasMask;
  const replica = () => copy.reader;
  const tree = replicaTree(() => {
    if (copy.reader === null) throw apiError('PAST_NOT_KEPT');
    return copy.reader;
  });
  const cache = new WeakMap<PastTree, PastReaders>();
  const readers = async (): Promise<TreeReaders> => {
    const last = await copy.present();
    return cache.getOrInsertComputed(last, () =>
      readersOf(snapshotSource(last), isMasked, (id) => aliases.of(id)),
    );
  };
  const loaded =
    <Args extends unknown[], T>(read: (...args: Args) => Promise<T>) =>
    async (...args: Args): Promise<T> => {
      await copy.last.get();
      return read(...args);
    };
  const trees = stack.use(
    new PastTrees({
      history: () => copy.history,
      now: () => null,
      last: () => copy.last.value?.tree ?? null,
      identities: OWNER_OF_FILES,
      hashSeed: randomInt(2 ** 31),
    }),
  );
  const past = openPastReader({ trees, transactions: copy, masks, aliases });
  const listings = stack.use(new ListingCache({ tree, replica, isMasked, wallMs }));
  const names = new NameFinder(new NameListing(new TreeIndex({ tree, wallMs })), replica);
  const largest = new LargestNodesList({
    replica,
    counts: () => copy.last.value?.tree.counts ?? null,
    wallMs,
  });
  const observation = new TxnHistoryReader({ transactions: copy, aliases, isMasked });
  return {
    lastReaders: readers,
    past: {
      ...past,
      moment: loaded(past.moment),
      children: loaded(past.children),
      changes: loaded(past.changes),
      steps: loaded(past.steps),
    },
    listings: {
      open: loaded(listings.open.bind(listings)),
      openFirst: loaded(listings.openFirst.bind(listings)),
      update: loaded(listings.update.bind(listings)),
      progress: listings.progress.bind(listings),
      get: listings.get.bind(listings),
    },
    names: { find: loaded(names.find.bind(names)) },
    largest: { list: loaded(largest.list.bind(largest)) },
    observation: { history: loaded(observation.history.bind(observation)) },
  };
}

async function viewOf(
  copy: OpenedCopy,
  copies: readonly OpenedCopy[],
  activity: LazyRead<unknown>,
  read: CopyPart | undefined,
): Promise<OpenedCopyView> {
  const { last, timeline } = copy;
  const wanted = read === undefined ? null : { tree: last, activity, timeline }[read];
  // The view reports a failure, so asking for it again must not start the reading again.
  if (wanted?.view.state === 'unread') wanted.get().catch(() => undefined);
  const logs = await copy.logs.get().catch(() => null);
  return {
    name: copy.files.name,
    copies: copies.map(({ files: { name, kind, snapshotFolder, snapshots, logs } }) => ({
      name,
      path: ((kind === 'snapshot' || kind === 'log' ? [...snapshots, ...logs][0] : null) ?? snapshotFolder)
        .shown,
    })),
    logs,
    tree: { ...last.view, total: copy.treeBytes, last: last.value?.view ?? null },
    activity: activity.view,
    timeline: { ...timeline.view, bars: timeline.value ?? [] },
  };
}
