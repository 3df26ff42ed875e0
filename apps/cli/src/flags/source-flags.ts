import type { RestoreOptions } from '@vivarium/server';
import { parseMoment, parseZxid } from './restore-moment.ts';
import { UsageError } from './usage-error.ts';

/** Flags of `restore` and `open` that choose a tree. */
export const SOURCE_OPTIONS = {
  at: { type: 'string' },
  before: { type: 'string' },
  ensemble: { type: 'string' },
  s3: { type: 'string' },
  identity: { type: 'string', multiple: true },
} as const;

interface SourceFlags {
  readonly at?: string;
  readonly before?: string;
  readonly ensemble?: string;
  readonly s3?: string;
  readonly identity?: readonly string[];
}

/** @throws UsageError */
export function sourceOf(
  { at, before, ensemble, s3, identity }: SourceFlags,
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
