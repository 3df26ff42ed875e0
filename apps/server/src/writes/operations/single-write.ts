import { type AclView, type PlanWarning, UNDO_WARNINGS, type UndoWarning } from '@vivarium/contract';
import { Perms, parentOf } from '@vivarium/jute';
import type { Author } from '../../base/author.ts';
import type { Sources } from '../jobs/read-subtree.ts';
import { readCurrent } from '../plans/current-node.ts';
import { type JobCheckContext, type Retrier, StepChecks } from '../plans/step-checks.ts';
import { toUndoChange, toUndoCreate } from '../plans/undo-needs.ts';
import { evaluateDeletes } from './delete-warnings.ts';

/** A request is answered at once, so its reads are not repeated. */
const ONCE: Retrier = { withRetry: (read) => read() };

export type SingleWrite = { readonly path: string } & (
  | { readonly op: 'create'; readonly acl: readonly AclView[] | null }
  | { readonly op: 'setData'; readonly bytes: number }
  | { readonly op: 'delete' }
);

/** Checks a write that has no plan, as a plan would. */
export async function singleWriteWarnings(
  context: Sources & JobCheckContext,
  write: SingleWrite,
  author: Author,
): Promise<PlanWarning[]> {
  const { path } = write;
  const [checks, current] = await Promise.all([
    StepChecks.open(ONCE, context, path),
    readCurrent(context, write.op === 'create' ? parentOf(path) : path, false),
  ]);
  if (current === null || current === 'NOAUTH') return [];
  const { stat, made } = current;
  const acl = current.acl.entries;
  if (write.op === 'delete') {
    const { warnings } = await evaluateDeletes(ONCE, context, checks, [{ path, stat, made }], {
      target: null,
      mayEdit: (each) => context.writes.mayEdit(each, author),
    });
    return [...(warnings.get(path) ?? [])];
  }
  const needs =
    write.op === 'create'
      ? { perms: Perms.create, nodes: 1, undo: toUndoCreate(write.acl, [acl]) }
      : {
          perms: Perms.write,
          bytes: write.bytes - stat.dataLength,
          undo: toUndoChange(path, stat.dataLength),
        };
  return checks.warningsOf({ path, of: acl, ...needs });
}

export function undoWarningIn(warnings: readonly PlanWarning[]): UndoWarning | null {
  return UNDO_WARNINGS.find((each) => warnings.includes(each)) ?? null;
}
