import { LogError, SnapshotError } from '@vivarium/engine';
import { shellWord } from '@vivarium/jute';
import type { ZooConfig } from '../config/zoo-config.ts';
import { type SavedTail, tailSentence } from '../storage/log-tails.ts';
import { EpochFileError, StorageError } from '../storage/storage-error.ts';

type Folders = Pick<ZooConfig, 'dataDir' | 'dataLogDir' | 'ensemble'>;

/** Names the data folders in full. */
export function foldersLine({ dataDir, dataLogDir }: Folders): string {
  return `the data directory is ${dataDir}${dataLogDir === dataDir ? '' : `, and the logs are in ${dataLogDir}`}`;
}

/** Returns the argument of `vivarium open` and `vivarium repair`, quoted for a shell if it needs that. */
function argumentOf({ dataDir, dataLogDir }: Folders): string {
  return shellWord([...new Set([dataDir, dataLogDir])].join(','));
}

/** Appends the next steps to the message of an error that the data folder has caused. */
export function addAdvice(error: unknown, folders: Folders): void {
  if (error instanceof LogError || error instanceof SnapshotError || error instanceof EpochFileError)
    error.message += `. ${adviceOnDamage(folders)}`;
  else if (error instanceof StorageError)
    error.message += '. Leave the logs and snapshots as they are: do not delete or edit them';
}

function adviceOnDamage(folders: Folders): string {
  const argument = argumentOf(folders);
  const repair = `"vivarium repair ${argument} --dry-run" lists what a repaired copy would lose`;
  const next =
    folders.ensemble === null
      ? repair
      : `If the other members are serving, follow "Replace the data of one member" in the manual. If no member is intact, ${repair}`;
  return `Leave the files as they are, and run "vivarium open ${argument}" to see what they contain. ${next}`;
}

/** Returns the warning about a tail that this start has cut off. */
export function tailWarning(tail: SavedTail, folders: Folders): string {
  if (tail.records === 0) return tailSentence(tail);
  const meaning =
    'If the cause was a power failure, they were never acknowledged; if it was a disk failure, they may have been';
  const next =
    folders.ensemble === null
      ? `This server is running without them. Run "vivarium open ${argumentOf(folders)}" to see how to recover them`
      : 'The leader will resend any that it has';
  return `${tailSentence(tail)}. ${meaning}. ${next}`;
}
