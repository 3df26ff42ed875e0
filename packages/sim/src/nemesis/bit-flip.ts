import { LogError } from '@vivarium/engine';
import { InvariantChecker } from '../checkers/invariant-checker.ts';
import { checkDamaged } from '../checkers/recovery.ts';
import { type RecoveredDisk, recover } from '../disk/recover.ts';
import type { SimDirectory } from '../disk/sim-directory.ts';
import type { MemberHost } from '../host/member-host.ts';
import type { SimPrng } from '../prng/prng.ts';

const FLIPS = 4;

/**
 * Flips one bit at a time in a stopped member's files, runs recovery, and restores the bit. Recovery must either fail
 * or produce the same state as without the flip. As an exception, it may lose transactions that were not durable yet.
 */
export function flipAndLook(host: MemberHost, prng: SimPrng, report: (message: string) => void): void {
  const { directory } = host;
  const before = attempt(directory);
  if (before === null) return;
  const checker = new InvariantChecker((_, message) => report(message));
  for (let i = 0; i < FLIPS; i++) {
    const name = prng.pick(directory.names());
    const file = directory.file(name);
    if (file.length === 0) continue;
    const bit = prng.below(file.length * 8);
    file.flip(bit);
    const after = attempt(directory);
    file.flip(bit);
    const damage = `bit ${bit & 7} of byte ${bit >>> 3} in ${name} of member ${host.sid} flipped`;
    checkDamaged(before, after, host.flushedZxid, damage, checker);
  }
}

function attempt(directory: SimDirectory): RecoveredDisk | null {
  try {
    return recover(directory);
  } catch (error) {
    if (error instanceof LogError) return null;
    throw error;
  }
}
