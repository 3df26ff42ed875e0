import type { RecipeReign, TxnView } from '@vivarium/contract';

/** A former leader of an election recipe. */
export type Reigned = Pick<RecipeReign, 'path' | 'session' | 'token'>;

/**
 * Searches the observed transactions for how the leader of an election recipe lost its node. Returns null if that is
 * unknown.
 */
export type EndOf = (reigned: Reigned) => RecipeReign['end'];

const DELETES = new Set(['delete', 'deleteContainer', 'multi']);
/** The cxid of a closeSession transaction caused by expiry. Clients number their own requests from 1. */
export const NOBODY_ASKED = 0;

/**
 * Returns how a leader lost its node: by a delete, or because its session closed or expired. `txns` holds the most
 * recent transactions, oldest first. Returns null if the transaction that removed the node is not among them.
 */
export function reignEnd({ path, session, token }: Reigned, txns: readonly TxnView[]): RecipeReign['end'] {
  const sinceZxid = BigInt(token);
  for (let at = txns.length - 1; at >= 0; at -= 1) {
    const txn = txns[at] as TxnView;
    if (BigInt(txn.zxid) <= sinceZxid) return null;
    if (txn.op === 'closeSession' && txn.session === session)
      return { how: txn.cxid === NOBODY_ASKED ? 'expired' : 'closed', by: null };
    if (DELETES.has(txn.op) && txn.paths.includes(path))
      return { how: 'deleted', by: txn.session === session ? null : txn.session };
  }
  return null;
}
