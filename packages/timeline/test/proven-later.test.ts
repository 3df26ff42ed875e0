import { describe, expect, it } from 'vitest';
import { estimateOutage } from '../src/index.ts';
import { THREE, Watched, zxidIn } from './watched.ts';

/** Returns an ensemble in which a client has written steadily under the leader 3. */
function busy(): Watched {
  const watched = new Watched(THREE, [1, 2, 3]);
  for (let n = 1; n <= 6; n++) {
    const zxid = zxidIn(1, 5 * n);
    watched.wait(850).says(1, 'follower', zxid).says(2, 'follower', zxid).says(3, 'leader', zxid);
  }
  return watched;
}

describe.each([20, 40, 90])('an outage in which two voters are silent for %i s', (seconds) => {
  function estimateAfter(epoch: number) {
    const watched = busy().fails(1, 'refused').fails(2, 'refused');
    for (let n = 0; n < seconds; n++)
      watched.fails(3, 'not-serving').fails(1, 'timeout').fails(2, 'timeout').wait(850);
    watched.fails(1, 'not-serving').fails(2, 'not-serving').wait(2_000);
    watched.says(2, 'leader', zxidIn(epoch)).says(1, 'follower', zxidIn(epoch));
    return watched.view.failovers.map(estimateOutage).at(-1);
  }

  it('has one estimate if the next epoch follows it', () => {
    expect(estimateAfter(2)).toEqual({ kind: 'about', ms: expect.closeTo(1_000 * (seconds + 2), -3) });
  });

  it('has only a lower bound if they may have had a leader in between', () => {
    expect(estimateAfter(3)?.kind).toBe('atLeast');
  });
});

it('dates an outage that still lasts by the end of steady writes', () => {
  const watched = busy();
  const writtenMs = watched.view.evidence?.flow?.untilMs;
  watched.wait(10_000);
  for (const id of [1, 2, 3]) watched.fold(id, { type: 'sessionSilent' });
  for (const id of [1, 2, 3]) watched.fails(id, 'not-serving');
  expect(watched.view.failovers).toMatchObject([{ state: 'running', gapSinceMs: writtenMs }]);
});
