import { until } from '../../harness/until.ts';
import type { Exercises } from '../driver.ts';
import { ask, demand } from '../site.ts';

interface Cluster {
  apiOf(member: string): string;
  byRole(): Promise<[leader: string, replica: string]>;
  sql(member: string, statement: string): Promise<string>;
  stopPostgres(member: string): void;
}

export function patroniExercises({ apiOf, byRole, sql, stopPostgres }: Cluster): Exercises {
  const send = (member: string, method: string, path: string, body: object) =>
    demand(`${apiOf(member)}/${path}`, { method, body: JSON.stringify(body) });
  const statusOf = async (member: string) => (await ask(`${apiOf(member)}/patroni`)) ?? '';
  const onLeader = async (statement: string) => sql((await byRole())[0], statement);
  const switchOver = async () => {
    const [leader, candidate] = await byRole();
    await send(leader, 'POST', 'switchover', { leader, candidate });
  };
  return {
    async complaint() {
      const [leader, replica] = await byRole();
      if ((await ask(`${apiOf(leader)}/primary`)) === null) return '/primary fails on every member';
      const answers = [await statusOf(replica), await ask(`${apiOf(leader)}/cluster`)];
      return answers.every((each) => each?.includes('"streaming"')) ? null : `${replica} is not streaming`;
    },
    routines: {
      'a switchover': switchOver,
      'a change of settings': () =>
        send('pg1', 'PATCH', 'config', { postgresql: { parameters: { work_mem: '8MB' } } }),
      'a restart of the primary': async () => send((await byRole())[0], 'POST', 'restart', {}),
      'a switchover back': switchOver,
      async 'the replica is initialised again'() {
        const [, replica] = await byRole();
        const startedAt = () => sql(replica, 'SELECT pg_postmaster_start_time()');
        const before = await startedAt();
        await send(replica, 'POST', 'reinitialize', { force: true });
        await until('the new copy runs', async () => {
          // The base backup waits for a checkpoint.
          await onLeader('CHECKPOINT');
          return (await startedAt().catch(() => before)) !== before;
        });
      },
    },
    faults: {
      'the replica may not log in': {
        async cause() {
          await onLeader('ALTER ROLE replicator NOLOGIN');
          await onLeader('SELECT pg_terminate_backend(pid) FROM pg_stat_replication');
          await onLeader('CREATE TABLE missed AS SELECT generate_series(1, 1000)');
          return { rule: 'application-backlog', level: 'soon', names: [(await byRole())[1]] };
        },
        repair: () => onLeader('ALTER ROLE replicator LOGIN'),
      },
      'the primary stops in a paused cluster': {
        async cause() {
          const members = await byRole();
          await send('pg1', 'PATCH', 'config', { pause: true });
          for (const member of members)
            await until(`${member} pauses`, async () => (await statusOf(member)).includes('"pause": true'));
          stopPostgres(members[0]);
          return { rule: 'application-no-leader', names: [] };
        },
        repair: () => send('pg1', 'PATCH', 'config', { pause: null }),
      },
    },
    // With the outage, the two members take over five times within five minutes.
    lastingRule: 'application-leader-changes',
  };
}
