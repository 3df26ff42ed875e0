import { hex64, type Zxid } from '@vivarium/jute';
import { type RecoveredDisk, recover } from '../disk/recover.ts';
import type { SimDirectory } from '../disk/sim-directory.ts';
import type { InvariantChecker } from './invariant-checker.ts';
import { hashOf } from './reference/engine-hash.ts';

/**
 * Checks invariant I28: recovery must reach at least the zxid `durable`, and a second recovery must yield the same
 * state.
 */
export function checkRecovery(
  sid: number,
  recovered: RecoveredDisk,
  durable: number,
  directory: SimDirectory,
  checker: InvariantChecker,
): void {
  checker.looked('I28');
  const { lastZxid } = recovered;
  if (lastZxid < durable) {
    const was = hex64(durable as Zxid);
    checker.report('I28', `member ${sid} recovered ${hex64(lastZxid)}, ${was} was durable`);
  }
  if (!isSameState(recovered, recover(directory))) {
    checker.report('I28', `member ${sid} recovered twice, and differently`);
  }
}

/**
 * Checks invariant I29: recovery from damaged files must either fail (`after` is null) or yield the same state as
 * `before`. As an exception, it may lose transactions after the zxid `durable`, as it would after an interrupted write.
 */
export function checkDamaged(
  before: RecoveredDisk,
  after: RecoveredDisk | null,
  durable: number,
  damage: string,
  checker: InvariantChecker,
): void {
  checker.looked('I29');
  if (after === null || isSameState(before, after)) return;
  if (after.lastZxid < before.lastZxid && after.lastZxid >= durable) return;
  checker.report(
    'I29',
    `${damage}, and recovery came to another state: zxid ${after.lastZxid} instead of ${before.lastZxid}`,
  );
}

function isSameState(a: RecoveredDisk, b: RecoveredDisk): boolean {
  if (a.lastZxid !== b.lastZxid || a.sessions.size !== b.sessions.size) return false;
  for (const [id, timeoutMs] of a.sessions) if (b.sessions.get(id) !== timeoutMs) return false;
  return hashOf(a.tree) === hashOf(b.tree);
}
