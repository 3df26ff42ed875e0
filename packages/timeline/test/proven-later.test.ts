import { describe, expect, it } from 'vitest';
import { changesOf, estimateOutage, liveLanes } from '../src/index.ts';
import { THREE, Watched, zxidIn } from './watched.ts';

/** Lets the members `ids` answer once a second, while a client writes under the leader 3. */
function write(watched: Watched, seconds: number, ids = [1, 2, 3]): Watched {
  for (let n = 0; n < seconds; n++) {
    const zxid = (watched.view.evidence?.zxid ?? zxidIn(1)) + 5;
    watched.wait(850);
    for (const id of ids) watched.says(id, id === 3 ? 'leader' : 'follower', zxid);
  }
  return watched;
}

const busy = (): Watched => write(new Watched(THREE, [1, 2, 3]), 6);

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

it('draws writes as working under a leader that commits but does not answer', () => {
  const watched = busy();
  for (let n = 0; n < 3; n++) write(watched.fails(3, 'timeout'), 5, [1, 2]);
  const { view } = watched;
  expect(view.members[2]?.condition.state).toBe('unreachable');
  const { writes } = liveLanes(view.members.map((each) => ({ ...each, changes: changesOf(view, each.id) })));
  expect(writes.map(({ state }) => state)).toEqual(['unknown', 'writable']);
});
