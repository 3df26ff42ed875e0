import type { RestoreOptions } from '@vivarium/server';
import type { FlagValues } from './flag.ts';
import { parseMoment, parseZxid } from './restore-moment.ts';
import { UsageError } from './usage-error.ts';

/** Flags of `restore` and `open` that choose a tree. */
export const SOURCE_FLAGS = {
  at: {
    value: 'ZXID|TIME',
    help: 'use the tree after a transaction, such as 0x500001a2f, or at a time: 14:32:05, "2026-12-26 14:32", 2026-12-26T13:32:05Z, "10m ago". Times are local unless they include a zone. 14:32:05 stops just before that second, so it excludes a delete at 14:32:05 (default: latest)',
  },
  before: { value: 'ZXID', help: 'use the tree just before this transaction' },
  ensemble: { value: 'NAME', help: 'ensemble to use, if the source contains several' },
  s3: {
    value: 'FILE',
    help: 'read from the S3 storage described in a YAML file; the source is then a backup ID (default: the newest)',
  },
  identity: { value: 'FILE', multiple: true, help: 'age secret key for encrypted backups; repeatable' },
} as const;

/** @throws UsageError */
export function sourceOf(
  { at, before, ensemble, s3, identity }: FlagValues<typeof SOURCE_FLAGS>,
  [source, more]: readonly string[],
): Pick<RestoreOptions, 'source' | 's3File' | 'identityFiles' | 'ensemble' | 'wanted'> {
  // The half of an unquoted time must not be taken for the source, or the date would mean midnight.
  if (more !== undefined || (at !== undefined && /^(\d\d?:\d\d|ago$|utc$)/i.test(source ?? '')))
    throw new UsageError(
      `unexpected argument "${more ?? source}". Specify one SOURCE, and quote times that contain spaces`,
    );
  if (at !== undefined && before !== undefined) throw new UsageError('--at cannot be combined with --before');
  const upTo = before === undefined ? null : { before: parseZxid('before', before) };
  const wanted = at === undefined ? upTo : parseMoment(at, Date.now());
  return { source, s3File: s3, identityFiles: identity, ensemble, wanted };
}
