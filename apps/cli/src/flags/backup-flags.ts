import { existsSync } from 'node:fs';
import { BACKUP_SOURCES, decodedText, parseBackupKeep, recipientMistake } from '@vivarium/config';
import type { DashboardOptions } from '@vivarium/server';
import { type FlagValues, wrong } from './flag.ts';
import { UsageError } from './usage-error.ts';

/** Declares the flags that `backup` shares with `up`, where their names begin with `prefix`. */
export const storeFlags = (prefix: string) =>
  ({
    to: {
      value: 'DIR',
      help: `backup directory; each backup gets a subdirectory${prefix && ' (default: inside the data directory)'}`,
      parse: (text: string) =>
        /^$|^\w+:\/\//.test(text) ? wrong(`must be a directory; for S3, use --${prefix}s3 FILE`) : text,
    },
    s3: {
      value: 'FILE',
      help: 'use the S3-compatible storage described in a YAML file (docs/guide/backups.md)',
      parse: (text: string) =>
        text.includes('://') ? wrong('must be a YAML file with the endpoint and keys') : text,
    },
    source: {
      choices: BACKUP_SOURCES,
      help: 'use only this source (default: try the tap with --tap, then the 3.9 AdminServer, then a tree walk)',
    },
    keep: {
      value: '2d,7d,4w',
      help: `delete this ensemble's older backups, keeping all for 2 days, one a day for 7 days, and one a week for 4 weeks${prefix ? '' : ' (default: delete nothing)'}; the longest period must be at least 1h, and a single period cannot be in m`,
      parse: parseBackupKeep,
    },
    'encrypt-to': {
      value: 'KEY',
      multiple: true,
      help: 'encrypt to an age public key or a file of keys; repeatable',
      parse: (text: string) => keysIn(text, `--${prefix}encrypt-to`),
    },
  }) as const;

/** @throws UsageError */
export function backupsOf(
  flags: FlagValues<ReturnType<typeof storeFlags>> & { readonly 'no-transactions'?: true },
  prefix: string,
): NonNullable<DashboardOptions['backups']> {
  const { to, s3: s3File, keep, source } = flags;
  if (to !== undefined && s3File !== undefined)
    throw new UsageError(`--${prefix}to cannot be combined with --${prefix}s3`);
  const transactions = flags['no-transactions'] ? false : undefined;
  return { to, s3File, keep, source, encryptTo: flags['encrypt-to']?.flat(), transactions };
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
