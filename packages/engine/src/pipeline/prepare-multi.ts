import { ErrorCode, JuteError, OpCode } from '@vivarium/jute';
import type { SubBody } from '../tree/txn.ts';
import { prepareOne } from './prepare-znode.ts';
import { lacksTtl } from './read-multi.ts';
import type { ServerState } from './server-state.ts';
import type { PreparedWrite, WriteContext } from './write-checks.ts';
import type { OneWrite } from './write-request.ts';

/**
 * Prepares a multi, which succeeds or fails as a whole. Each operation is checked against the effects of the previous
 * ones. If an operation fails, all changes are undone and the transaction contains only error codes: Ok (0) for the
 * operations before the failed one, RuntimeInconsistency (-2) for those after it.
 *
 * Throws JuteError if a create has a TTL mode but no TTL, because Apache cannot build a transaction for it. The caller
 * must then undo the changes.
 */
export function prepareMulti(
  state: ServerState,
  context: WriteContext,
  ops: readonly OneWrite[],
): PreparedWrite {
  const done: SubBody[] = [];
  for (let i = 0; i < ops.length; i++) {
    const op = ops[i] as OneWrite;
    if (lacksTtl(op)) throw new JuteError('malformed', 'a TTL by flags alone', i);
    const prepared = prepareOne(state, context, op);
    if (typeof prepared === 'number') {
      state.pending.rollback();
      return { type: OpCode.multi, ops: failedAt(i, prepared, ops.length) };
    }
    done.push(prepared as SubBody);
  }
  return { type: OpCode.multi, ops: done };
}

function failedAt(index: number, err: ErrorCode, count: number): SubBody[] {
  const txns: SubBody[] = [];
  for (let i = 0; i < count; i++) {
    const each = i < index ? ErrorCode.ok : i === index ? err : ErrorCode.runtimeInconsistency;
    txns.push({ type: OpCode.error, err: each });
  }
  return txns;
}
