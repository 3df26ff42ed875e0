import type { Zxid } from '@vivarium/jute';
import { describe, expect, it } from 'vitest';
import { Electorate } from '../../src/checkers/ensemble/electorate.ts';

const FIRST_OF_EPOCH = 0x2_0000_0000 as Zxid;

/** Text of a configuration in which these servers vote. */
function configuration(version: number, voters: readonly number[]): Uint8Array {
  const lines = voters.map((sid) => `server.${sid}=10.0.0.${sid}:2888:3888:participant`);
  return new TextEncoder().encode([...lines, `version=${version.toString(16)}`].join('\n'));
}

describe('the voters', () => {
  it.each([
    { told: 'a quorum of both acknowledged it', acks: [1, 2, 4], voters: [1, 4, 5] },
    { told: 'only a quorum of the earlier voters did', acks: [1, 2, 3], voters: [1, 2, 3] },
    { told: 'only a quorum of the later voters did', acks: [4, 5], voters: [1, 2, 3] },
  ])('when a leader announces later ones, and $told: $voters', ({ acks, voters }) => {
    const electorate = new Electorate([1, 2, 3], true);
    electorate.announced(FIRST_OF_EPOCH, configuration(0x1_0000_0007, [1, 4, 5]), new Set(acks));
    expect([...electorate.current]).toEqual(voters);
    expect([...electorate.votersAt((FIRST_OF_EPOCH - 1) as Zxid)]).toEqual([1, 2, 3]);
  });

  it('stay the same when a leader announces the configuration in force', () => {
    const electorate = new Electorate([1, 2, 3], true);
    electorate.announced(FIRST_OF_EPOCH, configuration(0, [1]), new Set([1, 2]));
    expect([...electorate.current]).toEqual([1, 2, 3]);
  });
});
