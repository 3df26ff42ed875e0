import { BACKUP_SOURCES, parseBackupInterval, parseBackupKeep, parseTimeOfDay } from '@vivarium/config';
import type { DashboardOptions } from '@vivarium/server';
import { UsageError } from './usage-error.ts';

export const BACKUP_OPTIONS = {
  'backup-to': { type: 'string' },
  'backup-s3': { type: 'string' },
  'backup-every': { type: 'string' },
  'backup-at': { type: 'string' },
  'backup-keep': { type: 'string' },
  'backup-source': { type: 'string' },
} as const;

/**
 * Parses the flags about backups, whose names begin with `backup-` under `up` and with nothing under `backup`.
 * @throws UsageError
 */
export function backupsOf(
  values: Readonly<Record<string, unknown>>,
  prefix: string,
): Pick<DashboardOptions, 'backups'> {
  const read = <T>(name: string, parse: (text: string) => T): T | undefined => {
    const text = values[prefix + name];
    try {
      return typeof text === 'string' ? parse(text) : undefined;
    } catch (error) {
      throw new UsageError(`--${prefix}${name} ${text}: ${(error as Error).message}`);
    }
  };
  for (const [one, other] of [
    ['to', 's3'],
    ['every', 'at'],
  ])
    if (values[prefix + one] !== undefined && values[prefix + other] !== undefined)
      throw new UsageError(`--${prefix}${one} cannot be combined with --${prefix}${other}`);
  const backups = {
    to: read('to', (text) =>
      /^$|^\w+:\/\//.test(text) ? wrong(`must be a folder; for S3, use --${prefix}s3 FILE`) : text,
    ),
    s3File: read('s3', (text) =>
      text.includes('://') ? wrong('must be a YAML file with the address and the keys') : text,
    ),
    everyMs: read('every', parseBackupInterval),
    at: read('at', parseTimeOfDay),
    keep: read('keep', parseBackupKeep),
    source: read(
      'source',
      (text) => BACKUP_SOURCES.find((each) => each === text) ?? wrong('must be tap, admin or walk'),
    ),
  };
  return Object.values(backups).some((each) => each !== undefined) ? { backups } : {};
}

function wrong(rule: string): never {
  throw new Error(rule);
}
