import { groupMember } from '../actors/group-member.ts';
import type { ScenarioRun } from '../scenario-run.ts';

/**
 * Members of a group see each other join and leave. A member that leaves disappears at once; one that crashes
 * disappears when its session expires, and joins again with a new session.
 */
export async function groupMembership(run: ScenarioRun, root: string): Promise<void> {
  const path = `${root}/members`;
  const sees = (who: string, what: 'seesJoin' | 'seesLeave', whom: string, after = 0) =>
    run.until(
      `${who} sees ${whom} ${what === 'seesJoin' ? 'join' : 'leave'}`,
      (fact) => fact.client === who && fact.what === what && fact.about === whom && fact.n > after,
    );
  await run.start('a', groupMember(path));
  const b = await run.start('b', groupMember(path));
  const c = await run.start('c', groupMember(path));
  await Promise.all([sees('a', 'seesJoin', 'b'), sees('a', 'seesJoin', 'c'), sees('b', 'seesJoin', 'c')]);
  await run.disturb();
  await b.leave();
  await sees('a', 'seesLeave', 'b');
  await c.die();
  const gone = await sees('a', 'seesLeave', 'c');
  await run.start('c', groupMember(path));
  await sees('a', 'seesJoin', 'c', gone.n);
}
