import type { BackupsView } from '@vivarium/contract';

/** Quotes a word for a POSIX shell if it needs that. */
function quoted(word: string): string {
  return /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
}

export const isInBucket = (store: string): boolean => store.startsWith('s3://');

export const archiveName = (id: string): string => `${id}.tar.gz`;

/** Returns the command that writes a new data folder. A backup in a bucket is restored from its download. */
export function restoreCommand(store: string, id: string): string {
  const backup = isInBucket(store) ? archiveName(id) : `${store.replace(/[/\\]$/, '')}/${id}`;
  return `vivarium restore ${quoted(backup)} --to restored`;
}

export const INTERVALS = ['1h', '6h', '12h', 'daily'] as const;
export type Interval = (typeof INTERVALS)[number];

/** Returns the flags of `up` or the keys of vivarium.yaml that set a schedule. `time` is used for daily backups. */
export function scheduleSetting(by: BackupsView['configuredBy'], interval: Interval, time: string): string {
  if (by === 'flags') return interval === 'daily' ? `--backup-at ${time}` : `--backup-every ${interval}`;
  return `backups:\n  ${interval === 'daily' ? `at: "${time}"` : `every: ${interval}`}`;
}
