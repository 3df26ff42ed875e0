import { existsSync } from 'node:fs';
import {
  BACKUP_SOURCES,
  decodedText,
  parseBackupInterval,
  parseBackupKeep,
  parseTimeOfDay,
  recipientMistake,
} from '@vivarium/config';
import type { DashboardOptions } from '@vivarium/server';
import { UsageError } from './usage-error.ts';

export const BACKUP_OPTIONS = {
  'backup-to': { type: 'string' },
  'backup-s3': { type: 'string' },
  'backup-every': { type: 'string' },
  'backup-at': { type: 'string' },
  'backup-keep': { type: 'string' },
  'backup-source': { type: 'string' },
  'backup-encrypt-to': { type: 'string', multiple: true },
  'backup-no-transactions': { type: 'boolean' },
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
      /^$|^\w+:\/\//.test(text) ? wrong(`must be a directory; for S3, use --${prefix}s3 FILE`) : text,
    ),
    s3File: read('s3', (text) =>
      text.includes('://') ? wrong('must be a YAML file with the endpoint and keys') : text,
    ),
    everyMs: read('every', parseBackupInterval),
    at: read('at', parseTimeOfDay),
    keep: read('keep', parseBackupKeep),
    source: read(
      'source',
      (text) => BACKUP_SOURCES.find((each) => each === text) ?? wrong('must be tap, admin or walk'),
    ),
    encryptTo: (values[`${prefix}encrypt-to`] as string[] | undefined)?.flatMap((text) =>
      keysIn(text, `--${prefix}encrypt-to`),
    ),
    transactions: values[`${prefix}no-transactions`] === true ? false : undefined,
  };
  return Object.values(backups).some((each) => each !== undefined) ? { backups } : {};
}

/** Returns the public key that was given, or those in a file as `age -R` reads it. No message repeats a secret key. */
function keysIn(text: string, flag: string): string[] {
  const isFile = existsSync(text);
  const lines = (isFile ? decodedText(text) : text).split('\n').map((line) => line.trim());
  const keys = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const mistake = (keys.length === 0 ? [''] : keys).map(recipientMistake).find((each) => each !== null);
  if (mistake === undefined) return keys;
  const isSecret = /AGE-SECRET-KEY-/i.test(text);
  throw new UsageError(
    `${flag}${isSecret ? '' : ` ${text}`}: ${mistake}${isFile || isSecret ? '' : ', or a file of such keys'}`,
  );
}

function wrong(rule: string): never {
  throw new Error(rule);
}
