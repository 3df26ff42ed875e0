import { hex64, type Zxid } from '@vivarium/jute';
import { isWrite } from '../../history/call.ts';
import type { SessionRecord } from '../../history/history.ts';
import type { InvariantChecker } from '../invariant-checker.ts';

/**
 * Checks one session over all its connections. The zxids of replies must never decrease (I20). Replies must arrive in
 * the order of the requests, and no reply may show a state older than an acknowledged write of this session (I21).
 */
export function checkSessionOrder(session: SessionRecord, checker: InvariantChecker): void {
  let seen = 0 as Zxid;
  let written = 0 as Zxid;
  let xid = 0;
  const name = `session ${hex64(session.id)}`;
  for (const item of session.stream) {
    if (item.type === 'attached' && item.zxid < seen) {
      checker.report('I20', `${name} came back with ${hex64(item.zxid)} after ${hex64(seen)}`);
    }
    if (item.type !== 'reply' && item.type !== 'watchesRestored') continue;
    checker.looked('I20');
    const { zxid } = item;
    if (zxid < seen) checker.report('I20', `${name} saw ${hex64(zxid)} after ${hex64(seen)}`);
    seen = Math.max(seen, zxid) as Zxid;
    if (item.type !== 'reply') continue;
    checker.looked('I21');
    const { operation } = item;
    if (operation.xid <= xid) checker.report('I21', `${name} got reply ${operation.xid} after ${xid}`);
    xid = operation.xid;
    if (zxid < written) {
      checker.report('I21', `${name} was shown ${hex64(zxid)} after its own write ${hex64(written)}`);
    }
    if (isWrite(operation.call)) written = Math.max(written, zxid) as Zxid;
  }
}
