import type { CreateModeName, CreateOptions } from '@vivarium/client';
import type { AclView, CreateKind } from '@vivarium/contract';
import { apiError } from '../../base/faults.ts';

const MODES: Record<CreateKind, CreateModeName> = {
  persistent: 'persistent',
  ephemeral: 'ephemeral',
  'persistent-sequential': 'persistentSequential',
  'ephemeral-sequential': 'ephemeralSequential',
  container: 'container',
  ttl: 'persistentWithTTL',
  'ttl-sequential': 'persistentSequentialWithTTL',
};

export function createKindOf(mode: CreateOptions['mode']): CreateKind {
  return (Object.keys(MODES) as CreateKind[]).find((kind) => MODES[kind] === mode) ?? 'persistent';
}

/**
 * Returns the options for `create`.
 * @throws BAD_REQUEST if `ttlMs` is missing for a TTL kind, or given for any other kind
 */
export function createOptions(
  kind: CreateKind,
  ttlMs: number | null,
  acl: readonly AclView[],
): CreateOptions {
  if ((ttlMs !== null) !== kind.startsWith('ttl')) throw apiError('BAD_REQUEST');
  return { mode: MODES[kind], acl, ...(ttlMs === null ? {} : { ttlMs }) };
}
