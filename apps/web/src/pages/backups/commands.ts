import type { BackupsView } from '@vivarium/contract';

/** Quotes a word for a POSIX shell if it needs that. */
function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

export const isInBucket = (store: string): boolean => store.startsWith('s3://');

export const archiveName = (id: string): string => `${id}.tar.gz`;

/** Returns the command that restores a backup. A backup in a bucket is restored from its download. */
export function restoreCommand(
  store: string,
  id: string,
  isEncrypted = false,
  target = '--to restored',
): string {
  const backup = isInBucket(store) ? archiveName(id) : `${store.replace(/[/\\]$/, '')}/${id}`;
  return `vivarium restore ${quoted(backup)} ${target}${isEncrypted ? ' --identity key.txt' : ''}`;
}

const USUAL_RETENTION = '2d,7d,4w';

/**
 * Returns the flags of `up` or the keys of vivarium.yaml for a typical schedule. It adds a retention unless there is
 * one, because the backups would otherwise fill the disk.
 */
export function scheduleSetting(view: Pick<BackupsView, 'configuredBy' | 'retention'>): string {
  const keys = Object.entries({
    every: '6h',
    ...(view.retention === null && { keep: USUAL_RETENTION }),
  });
  if (view.configuredBy === 'flags') return keys.map(([key, value]) => `--backup-${key} ${value}`).join(' ');
  return ['backups:', ...keys.map(([key, value]) => `  ${key}: "${value}"`)].join('\n');
}
