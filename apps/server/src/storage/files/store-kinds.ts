import type { StoreKind } from '@vivarium/contract';

/** The ends of paths in the data folder, written with `/`. */
const KINDS: readonly (readonly [RegExp, StoreKind])[] = [
  [/\/accounts\.json$/, 'accounts'],
  [/\/api-tokens\.json$/, 'tokens'],
  [/\/added-ensembles\.json$/, 'addedEnsembles'],
  [/\/people\.json$/, 'people'],
  [/\.key$/, 'key'],
  [/\/guard\.json$/, 'guard'],
  [/\/ensemble\.json$/, 'ensemble'],
  [/\/(?:mutes|maintenance)\.json$/, 'mutes'],
  [/\/backup-schedule\.json$/, 'backupSchedule'],
  [/\/alerts\.json$/, 'alerts'],
  [/\/(?:events\.jsonl?|elections\.jsonl)$/, 'events'],
  [/\/job\.json$/, 'job'],
  [/\/(?:items|planned)\.jsonl$/, 'results'],
  [/\/(?:plan\.json|steps\.jsonl(?:\.zst)?)$/, 'plan'],
  [/\/export\.jsonl(?:\.zst)?$/, 'export'],
  [/\/audit(?:-[\d-]+)?\.jsonl$/, 'audit'],
  [/\/labels\.jsonl$/, 'labels'],
  [/\/chain-end\.json$/, 'auditEnd'],
  [/(?:\.ring|\/subtrees\.json)$/, 'metrics'],
  [/\/undo\/[^/]+$/, 'undo'],
  [/\/uploads\/[^/]+$/, 'upload'],
  [/\/activity\/[^/]+$/, 'activity'],
  [/\/version-2(?:\/[^/]+)?$/, 'history'],
];

/** Stores that continue over a damaged file, and set its content aside. */
export const REWRITTEN: readonly StoreKind[] = [
  'addedEnsembles',
  'people',
  'key',
  'guard',
  'alerts',
  'mutes',
  'backupSchedule',
  'events',
  'metrics',
  'labels',
  'auditEnd',
];

/** Returns what a stored file holds, which decides how its loss is described. */
export function storeKindOf(path: string): StoreKind {
  const slashed = path.replaceAll('\\', '/');
  return KINDS.find(([pattern]) => pattern.test(slashed))?.[1] ?? 'other';
}
