import { makeZxid, PacketType } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { EnsembleChecks } from '../../src/checkers/ensemble/ensemble-checks.ts';
import { InvariantChecker } from '../../src/checkers/invariant-checker.ts';
import { A, led, packet, zxidOf } from './bad-runs.ts';

function judged() {
  const found: string[] = [];
  return {
    found,
    checker: new InvariantChecker((invariant, message) => found.push(`${invariant} ${message}`)),
  };
}

/**
 * Simulates a learner that accepts epoch 1 while its disk holds the epoch `onDisk`. Returns the invariant violations.
 */
function accepts(onDisk: number): string[] {
  const { found, checker } = judged();
  const link = new EnsembleChecks(checker, [1, 2, 3], () => onDisk).link(2, 1);
  const say = (isUp: boolean, type: number, zxid: number): void => {
    const bytes = packet(type, zxid);
    link.sent(isUp, bytes);
    link.arrived(isUp, bytes.length);
  };
  say(true, PacketType.followerInfo, 0);
  say(false, PacketType.leaderInfo, makeZxid(1, 0));
  say(true, PacketType.ackEpoch, 0);
  return found;
}

describe('the check of epochs', () => {
  it('requires that an epoch is on disk before a member says that it accepts it', () => {
    expect(accepts(0).join()).toContain('I10 ackInconsistent');
    expect(accepts(1)).toEqual([]);
  });

  it('requires everything committed earlier to be on the disk of a member with a later epoch', () => {
    const { found, checker } = judged();
    const ensemble = led(checker);
    ensemble.delivers(1, A);
    ensemble.checks.mayLead(1, 2);
    ensemble.checks.mayLead(2, 1);
    expect(found.filter((each) => each.startsWith('I13'))).toEqual([]);
    ensemble.checks.mayLead(2, 2);
    expect(found.filter((each) => each.startsWith('I13'))).toHaveLength(1);
  });

  /**
   * Restarts member 2 with epoch 2 on disk but with one log entry missing. Member 1 proposed that entry in epoch 1 and
   * committed it in the epoch `deliveredIn`. Returns the violations of invariant I13: a new leader holds all committed
   * transactions.
   */
  function comesBack(deliveredIn: number, hasLed: boolean): string[] {
    const { found, checker } = judged();
    const ensemble = led(checker);
    ensemble.logs(1, A);
    if (hasLed) ensemble.serves(2, 2, 2);
    ensemble.serves(1, 1, deliveredIn);
    ensemble.step(1, { committed: [zxidOf(A)], applied: zxidOf(A), flushed: zxidOf(A) });
    ensemble.checks.mayLead(2, 2);
    return found.filter((each) => each.startsWith('I13'));
  }

  it('allows an abandoned epoch on disk without entries that only a later epoch committed', () => {
    expect(comesBack(3, false)).toEqual([]);
    expect(comesBack(2, false)).toHaveLength(1);
    expect(comesBack(1, false)).toHaveLength(1);
    expect(comesBack(3, true)).toHaveLength(1);
  });
});
