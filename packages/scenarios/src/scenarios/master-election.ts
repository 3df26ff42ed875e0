import { candidate } from '../actors/candidate.ts';
import type { ScenarioRun } from '../scenario-run.ts';

/**
 * Runs a master election between two clients, A and B. A registers as `master-0000000000` and leads. B registers as
 * `master-0000000001`, watches A's node and waits. A crashes; when its session expires, its node is deleted and B takes
 * over. A returns as `master-0000000002` and waits behind B.
 */
export async function masterElection(run: ScenarioRun, root: string): Promise<void> {
  const path = `${root}/masters`;
  const node = (number: number): string => `${path}/master-000000000${number}`;
  const a = await run.start('A', candidate(path));
  const first = await run.until('A leads', ({ client, what }) => client === 'A' && what === 'leads');
  run.must(first.path === node(0), `A is called ${first.path}`);
  await run.start('B', candidate(path));
  const standby = await run.until('B stands by', ({ client, what }) => client === 'B' && what === 'standsBy');
  run.must(
    standby.path === node(1) && standby.about === node(0),
    `B is ${standby.path} behind ${standby.about}`,
  );
  await run.disturb();
  await a.die();
  const second = await run.until('B takes over', ({ client, what }) => client === 'B' && what === 'leads');
  run.must(second.path === node(1), `B is called ${second.path}`);
  run.must((second.zxid ?? 0) > (first.zxid ?? 0), 'the token of the new leader is not greater');
  await run.start('A', candidate(path));
  const back = await run.until(
    'A comes back and stands by',
    ({ client, what, n }) => client === 'A' && what === 'standsBy' && n > second.n,
  );
  run.must(back.path === node(2) && back.about === node(1), `A is ${back.path} behind ${back.about}`);
  const leaders = run.facts.filter(({ what }) => what === 'leads').map(({ client }) => client);
  run.must(leaders.join() === 'A,B', `these led: ${leaders.join()}`);
}
