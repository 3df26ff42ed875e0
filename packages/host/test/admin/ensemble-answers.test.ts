import { afterEach, expect, it } from 'vitest';
import { EnsembleFixture } from '../server/ensemble-fixture.ts';
import { ADMIN_KEYS } from './admin-fixture.ts';

let ensemble: EnsembleFixture;
afterEach(() => ensemble.end());

async function ask(sid: number, command: string): Promise<Record<string, unknown>> {
  const { adminPort } = ensemble.running.get(sid)!;
  const answer = await fetch(`http://127.0.0.1:${adminPort}/commands/${command}`);
  return answer.json() as Promise<Record<string, unknown>>;
}

it('the AdminServer of each member names the leader, the voters and the observers', async () => {
  ensemble = await EnsembleFixture.of('participant', 'participant', 'observer');
  await Promise.all([1, 2, 3].map((sid) => ensemble.start(sid, ADMIN_KEYS)));
  await Promise.all([1, 2, 3].map((sid) => ensemble.serving(sid)));
  const leader = await ensemble.leader();
  for (const sid of [1, 2, 3]) {
    expect(await ask(sid, 'leader')).toMatchObject({
      is_leader: sid === leader,
      leader_id: leader,
      leader_ip: '127.0.0.1',
    });
    const { current_config: voters } = await ask(sid, 'voting_view');
    expect(Object.keys(voters as object)).toEqual(['1', '2']);
    expect(await ask(sid, 'zabstate')).toMatchObject({ myid: sid, voting: sid !== 3, zabstate: 'broadcast' });
  }
  // The expected fields are those that Apache 3.9.6 returns.
  expect(await ask(leader, 'observers')).toMatchObject({
    synced_observers: 1,
    observers: [
      {
        remote_socket_address: expect.stringMatching(/^\/127\.0\.0\.1:\d+$/),
        sid: 3,
        established: expect.any(Number),
        queued_packets: 0,
        queued_packets_size: 0,
        packets_received: expect.any(Number),
        packets_sent: expect.any(Number),
        requests: 0,
        last_zxid: expect.any(Number),
      },
    ],
  });
  expect(await ask(leader, 'orst')).toEqual({ command: 'observer_connection_stat_reset', error: null });
  expect(await ask(leader, 'server_stats')).toHaveProperty('proposal_stats.last_buffer_size');
});
