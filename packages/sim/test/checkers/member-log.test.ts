import { makeZxid, type Zxid } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { type MemberLogEntry, SimMemberLog } from '../../src/checkers/ensemble/member-log.ts';

const logged = (counter: number): MemberLogEntry => ({
  zxid: makeZxid(1, counter),
  sum: counter,
  entry: new Uint8Array(0),
});
const NOTHING = makeZxid(0, 0);
const BEGIN = makeZxid(1, 0);
const END = makeZxid(1, 3);
const IN_BETWEEN = makeZxid(1, 2);

/** Creates a log with three transactions, then replaces it with a snapshot that is older than all of them. */
function sentBack(): SimMemberLog {
  const log = new SimMemberLog();
  for (const counter of [1, 2, 3]) log.append(logged(counter));
  log.replaced(BEGIN);
  return log;
}

const heldIn = (log: SimMemberLog): Zxid[] =>
  [1, 2, 3].map(logged).flatMap((each) => (log.holds(each) ? [each.zxid] : []));

describe('the log of a member that received an older tree', () => {
  it('contains no more than the tree', () => {
    const log = sentBack();
    expect(heldIn(log)).toEqual([]);
    log.cut(BEGIN);
    log.recovered(BEGIN, BEGIN);
    expect(heldIn(log)).toEqual([]);
    expect(log.base).toBe(BEGIN);
  });

  it('contains the old entries after a power failure between storing the tree and truncating the log', () => {
    const log = sentBack();
    log.recovered(END, BEGIN);
    expect(heldIn(log)).toEqual([1, 2, 3].map((counter) => makeZxid(1, counter)));
    expect(log.base).toBe(BEGIN);
  });

  it('contains its old state after a power failure before the tree was stored', () => {
    const log = sentBack();
    log.recovered(IN_BETWEEN, NOTHING);
    expect(heldIn(log)).toEqual([makeZxid(1, 1), makeZxid(1, 2)]);
    expect(log.base).toBe(NOTHING);
    expect(log.compared).toBe(NOTHING);
  });

  it('is empty on an empty disk', () => {
    const log = sentBack();
    log.recovered(NOTHING, NOTHING);
    expect(heldIn(log)).toEqual([]);
    expect(log.base).toBe(NOTHING);
  });
});
