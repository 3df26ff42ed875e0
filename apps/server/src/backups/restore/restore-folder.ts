import { mkdir, readdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import {
  findPoint,
  ignoreStorageError,
  type RestorePoint,
  type RestoreSource,
  VERSION_FOLDER,
} from '@vivarium/backups';
import type { RestoreWarning } from '@vivarium/contract';
import { type FreshTree, makeFresh, StartError, writeFreshFolder } from '@vivarium/host';
import { epochOf } from '@vivarium/jute';
import { highestZxid, ReplicaReader, TreeReplica } from '@vivarium/observe';
import { sweepScratch, writeNewFolder } from '@vivarium/platform';
import { oldTreeWarnings } from '../../features/applications/old-tree-warnings.ts';
import { findApplications } from '../../features/applications/search/find-applications.ts';
import { replicaTree } from '../../tree/replica-tree.ts';
import { LimitedSample } from '../../tree/tree-sample.ts';
import { newEpoch } from './new-epoch.ts';

/** Limit on the local reads that look for applications. */
const READS_MAX = 5_000;

export interface RestoreOptions extends RestoreSource {
  /** The new data folder. It must be missing or empty. */
  readonly to: string;
  readonly epoch?: number | undefined;
  /** Stores containers and TTL nodes as persistent znodes. */
  readonly isPlain?: boolean | undefined;
  /** Prepares the folder for ClickHouse Keeper's converter, even if the source does not say that it is of Keeper. */
  readonly isForKeeper?: boolean | undefined;
}

export interface RestoredFolder extends Omit<RestorePoint, 'state' | 'restores'>, FreshTree {
  readonly folder: string;
  /** The last transaction of the old ensemble that the tree has. */
  readonly zxid: number;
  readonly epoch: number;
  readonly applications: readonly RestoreWarning[];
}

/** Writes a data folder for a new ensemble. It appears whole or not at all. @throws StartError, ConfigError */
export async function restoreFolder(options: RestoreOptions): Promise<RestoredFolder> {
  const folder = resolve(options.to);
  await isEmptyFolder(folder);
  const { state, restores, ...point } = await findPoint(options);
  const lastEpoch = Math.max(point.lastEpoch, epochOf(state.zxid), epochOf(highestZxid(state.tree)));
  const ageMs = Date.now() - (point.marginFromMs ?? Date.now());
  const epoch = newEpoch(lastEpoch, ageMs, options.epoch, restores?.lastEpoch);
  // Some applications are recognised by their ephemerals, so look before those are removed.
  const applications = await warningsOf(state);
  const isKeeper = point.isKeeper === true || options.isForKeeper === true;
  // Keeper's converter takes TTL nodes for ephemerals, and containers too in all but its latest releases.
  const fresh = makeFresh(state.tree, epoch, options.isPlain === true || isKeeper);
  await publish(folder, (dir) => writeFreshFolder(dir, state.tree, epoch, options.signal));
  // A read-only place must restore too. A chosen epoch is not noted, so that a trial cannot use up the epochs.
  if (options.epoch === undefined) await restores?.note(epoch).catch(ignoreStorageError);
  return { ...point, ...fresh, folder, zxid: state.zxid, lastEpoch, epoch, applications, isKeeper };
}

async function warningsOf({ tree, zxid }: RestorePoint['state']): Promise<RestoreWarning[]> {
  const replica = new TreeReplica({ tree, sessions: new Map(), lastZxid: zxid });
  const reader = new ReplicaReader(replica, () => [{ scheme: 'super', id: '' }]);
  const sample = new LimitedSample(
    replicaTree(() => reader),
    READS_MAX,
  );
  return oldTreeWarnings((await findApplications(sample)).applications, '/');
}

/** Returns true for an empty folder, such as a new volume, and false if nothing is there. @throws StartError */
async function isEmptyFolder(folder: string): Promise<boolean> {
  await sweepScratch(folder);
  const names = await readdir(folder).catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null;
    throw error.code === 'ENOTDIR'
      ? new StartError(`--to ${folder}: a file already exists at that path. Specify a new directory`)
      : error;
  });
  if (names?.some((name) => name !== 'lost+found') === true) throw taken(folder);
  return names !== null;
}

const taken = (folder: string): StartError =>
  new StartError(
    `${folder} is not empty, and a restore never overwrites files. Specify a new directory with --to`,
  );

/** Lets `write` fill `version-2` of a missing or empty folder. */
async function publish(folder: string, write: (dir: string) => Promise<void>): Promise<void> {
  const exists = await isEmptyFolder(folder);
  try {
    if (exists) await writeNewFolder(join(folder, VERSION_FOLDER), write);
    else
      await writeNewFolder(folder, async (dir) => {
        await mkdir(join(dir, VERSION_FOLDER));
        await write(join(dir, VERSION_FOLDER));
      });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOTEMPTY' || code === 'EEXIST') throw taken(folder);
    if (typeof code !== 'string') throw error;
    const why = code === 'ENOSPC' || code === 'EDQUOT' ? 'the disk is full' : code;
    throw new StartError(`cannot write ${folder}: ${why}. No files were left behind`, { cause: error });
  }
}
