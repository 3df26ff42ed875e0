import { EMPTY_VIEW, type EventBody, foldEvent } from '@vivarium/timeline';
import { describe, expect, it } from 'vitest';
import { STATUS } from '../../timeline/test/events.ts';
import { ClientCensus, type OwnConnection } from '../src/client-census.ts';

const IDS = [1, 2, 3];
const dialled = (address: string, resolved: string): OwnConnection => ({
  address,
  resolved,
  isEstablished: true,
  serverId: null,
});
const LINKS = IDS.map((id) => dialled(`zk${id}:2181`, `192.0.2.${id}:2181`));

/** Returns each member's clients after each round. A round has their connections beside our `srvr` and our link. */
function countsOf(rounds: readonly (readonly number[])[], ...own: OwnConnection[]) {
  const census = new ClientCensus(() => [...LINKS, ...own]);
  let view = EMPTY_VIEW;
  const fold = (member: number, atMs: number, body: EventBody): void => {
    view = foldEvent(view, census.counted({ seq: 0, atMs, wallMs: atMs, member, ...body }, view));
  };
  for (const id of IDS) fold(id, 0, { type: 'memberListed', name: `zk${id}`, address: `zk${id}:2181` });
  return rounds.map((round, second) => {
    for (const id of IDS) {
      census.asking(`zk${id}:2181`);
      const status = { ...STATUS, mode: 'follower', connections: (round[id - 1] ?? 0) + 2 } as const;
      fold(id, 1_000 * second, { type: 'statusPolled', status });
    }
    return view.members.map(({ clientCounts }) => clientCounts?.at(-1)?.count ?? null);
  });
}

describe('the number of clients', () => {
  it('leaves out a connection that only one poll has seen', () => {
    const counts = countsOf([1, 0, 2, 0, 1, 1, 0, 9].map((count) => [count]));
    expect(counts.map(([first]) => first)).toEqual([null, 0, 0, 0, 0, 1, 0, 9]);
  });

  it('is not reset by a member that says it is not serving during a handover', () => {
    const census = new ClientCensus(() => []);
    const polled = { type: 'statusPolled', status: { ...STATUS, mode: 'follower', connections: 8 } } as const;
    const handedOver = { reason: { code: 'handedOver', leader: 2 } } as const;
    const events: EventBody[] = [
      { type: 'memberListed', name: 'zk1', address: 'zk1:2181' },
      polled,
      polled,
      { type: 'roleEnded', ...handedOver },
      { type: 'statusUnavailable', kind: 'not-serving', reason: { code: 'quoted', text: '' } },
      polled,
    ];
    const view = events.reduce((known, body, second) => {
      const stamp = { seq: 0, atMs: 1_000 * second, wallMs: 1_000 * second, member: 1 };
      return foldEvent(known, census.counted({ ...stamp, ...body }, known));
    }, EMPTY_VIEW);
    expect(view.members[0]?.clientCounts?.map(({ count }) => count)).toEqual([7]);
  });

  it('leaves out our session at the member to which a headless name has led', () => {
    expect(
      countsOf(
        [
          [5, 6, 5],
          [5, 6, 5],
        ],
        dialled('headless:2181', '192.0.2.2:2181'),
      )[1],
    ).toEqual([5, 5, 5]);
  });

  it('has the right total wherever a service address has led our session', () => {
    for (const place of IDS)
      for (let pattern = 0; pattern < 27; pattern++) {
        const clients = IDS.map((id) => Math.floor(pattern / 3 ** (id - 1)) % 3);
        const round = clients.map((count, at) => count + Number(at + 1 === place));
        const counts = countsOf([round, round], dialled('service:2181', '192.0.2.250:2181'))[1] ?? [];
        const excess = clients.reduce((sum, count, at) => sum + (counts[at] ?? Number.NaN) - count, 0);
        expect(excess, `${clients} with ours at ${place}`).toBe(0);
      }
  });
});
