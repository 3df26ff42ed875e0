import type { CountName, WritingJob } from '@vivarium/contract';

export type StepOp = 'create' | 'change' | 'delete';

/** The view of a job or the summary of a plan. Their names are plain text, because other releases store them too. */
interface CountHolder {
  readonly counts: readonly (readonly [string, number])[];
}

export function countsOf<Name extends CountName = CountName>({ counts }: CountHolder): Map<Name, number> {
  return new Map(counts) as Map<Name, number>;
}

export function countOf(counted: CountHolder, name: CountName): number {
  return countsOf(counted).get(name) ?? 0;
}

/** The counts that a kind of job always has, in display order, and its names for the results of steps. */
export interface ResultNames<Kind extends WritingJob = WritingJob>
  extends Partial<Record<StepOp | 'gone', CountName<Kind>>> {
  readonly all: readonly CountName<Kind>[];
}

const MERGE = {
  all: ['created', 'changed', 'same', 'kept', 'skipped', 'failed'],
  create: 'created',
  change: 'changed',
  delete: 'deleted',
} as const;
export const RESULT_NAMES: { readonly [Kind in WritingJob]: ResultNames<Kind> } = {
  import: MERGE,
  restore: MERGE,
  copy: { all: ['copied', 'same', 'skipped', 'failed'], create: 'copied' },
  move: {
    all: ['copied', 'same', 'skipped', 'deleted', 'gone', 'failed'],
    create: 'copied',
    delete: 'deleted',
  },
  delete: { all: ['deleted', 'gone', 'failed'], delete: 'deleted' },
  cleanup: { all: ['deleted', 'changedSince', 'gone', 'failed'], delete: 'deleted' },
  acl: { all: ['set', 'same', 'failed'], change: 'set' },
  edit: { all: ['changed', 'same', 'failed'], change: 'changed' },
  replace: { all: ['changed', 'same', 'skipped', 'failed'], change: 'changed' },
  undo: {
    all: ['undone', 'same', 'failed'],
    create: 'undone',
    change: 'undone',
    delete: 'undone',
    gone: 'same',
  },
};
