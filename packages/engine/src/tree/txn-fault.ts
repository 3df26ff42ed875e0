import { OpCode } from '@vivarium/jute';
import type { SubBody, TxnBody } from './txn.ts';

function opFault(op: SubBody): string | null {
  if (!('parentCVersion' in op)) return null;
  const { path } = op;
  // Do not validate the whole path, because logs written by other server versions must stay readable.
  return path.startsWith('/') && (path.length === 1 || !path.endsWith('/'))
    ? null
    : `it creates ${JSON.stringify(path.slice(0, 100))}`;
}

/**
 * Sanity-checks a received transaction: returns a description of the defect, or null if there is none. Every
 * transaction that passes can be applied to the tree.
 */
export function txnFault(body: TxnBody): string | null {
  switch (body.type) {
    case OpCode.multi:
      for (const op of body.ops) {
        const fault = opFault(op);
        if (fault !== null) return fault;
      }
      return null;
    case OpCode.createSession:
      return body.timeoutMs < 0 ? `a session of ${body.timeoutMs} ms` : null;
    case OpCode.closeSession:
      return null;
    default:
      return opFault(body);
  }
}
