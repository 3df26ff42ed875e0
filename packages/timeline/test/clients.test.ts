import { describe, expect, it } from 'vitest';
import { clientCountOf, totalClientsOf } from '../src/index.ts';
import { THREE, Watched, zxidIn } from './watched.ts';

/** Returns an ensemble whose members have 6, 7 and 17 clients, after the kill of its leader zk3. */
function afterKill(polled = [1, 2, 3], seats: typeof THREE | null = THREE): Watched {
  const watched = new Watched(seats, polled);
  for (const id of polled)
    watched.says(id, id === 3 ? 'leader' : 'follower', zxidIn(1), { clients: [6, 7, 17][id - 1] ?? 0 });
  return watched.wait(5_000).fails(3, 'refused');
}

function counted(watched: Watched, first: number, second: number): Watched {
  for (let round = 0; round < 2; round++)
    watched
      .says(2, 'leader', zxidIn(2), { clients: second })
      .says(1, 'follower', zxidIn(2), { clients: first });
  return watched;
}

const clientsOf = ({ view }: Watched) => view.failovers[0]?.clients;

describe('the clients of a failover', () => {
  it('are counted for each member until all are back, also at the member that returns', () => {
    const watched = counted(afterKill(), 9, 11);
    expect(clientsOf(watched)?.recovery).toMatchObject({ before: 30, after: 20, isFinal: false });
    const whole = clientsOf(watched.wait(30_000).says(3, 'follower', zxidIn(2), { clients: 10 }));
    expect(whole?.counts[3]?.map(({ count }) => count)).toEqual([17, 0, 10]);
    expect(whole?.laterChanges?.[3]).toMatchObject([{ mode: 'follower' }]);
  });

  it('are drawn until after a job has ended', () => {
    const watched = counted(counted(afterKill(), 9, 11).wait(30_000), 19, 21);
    const counts = clientsOf(counted(watched.wait(12_000), 9, 11))?.counts;
    expect(counts?.[1]?.slice(-2).map(({ count }) => count)).toEqual([19, 9]);
  });

  it('are given up after two minutes', () => {
    const watched = counted(counted(afterKill(), 9, 11).wait(120_000), 9, 11);
    expect(clientsOf(watched)?.recovery).toMatchObject({ after: 20, isFinal: true });
  });

  it('are those from before the previous failover if that has only just ended', () => {
    const watched = counted(afterKill().fails(1, 'not-serving').fails(2, 'not-serving').wait(20_000), 0, 0);
    const { failovers } = watched.fails(2, 'refused').view;
    expect(failovers.map(({ clients }) => clients?.recovery?.before)).toEqual([30, 30]);
  });

  it.each([{ seats: THREE }, { seats: null }])(
    'are partial if a member is not polled, with the list $seats',
    ({ seats }) => {
      const watched = afterKill([2, 3], seats)
        .fails(2, 'not-serving')
        .says(2, 'leader', zxidIn(2), { clients: 9 })
        .says(3, 'follower', zxidIn(2), { clients: 0 })
        .says(2, 'leader', zxidIn(2), { clients: 9 });
      expect(clientsOf(watched)?.recovery).toMatchObject({ before: 24, after: 9, verdict: 'unknown' });
    },
  );
});

it("keeps a restart among a member's counts while clients come and go", () => {
  const watched = afterKill();
  for (let poll = 0; poll < 100; poll++) watched.says(3, 'follower', zxidIn(2), { clients: 20 + (poll % 3) });
  const counts = watched.view.members[2]?.clientCounts?.map(({ count }) => count);
  expect(counts).toHaveLength(40);
  expect(counts?.slice(0, 3)).toEqual([17, 0, 20]);
});

it('counts no clients at a member that is down from the start', () => {
  const { view } = new Watched(THREE, [1, 2, 3])
    .fails(1, 'refused')
    .says(2, 'follower', zxidIn(1), { clients: 4 })
    .says(3, 'leader', zxidIn(1), { clients: 5 });
  expect(view.members.map(clientCountOf)).toEqual([0, 4, 5]);
  expect(totalClientsOf(view.members)).toBe(9);
});
