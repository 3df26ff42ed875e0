// Five voters, of which 1 and 2 have wrong ports for all others. The others dial them, so they vote, but they can never
// follow. Members 3, 4 and 5 are the only quorum, and must elect a leader whenever all three run.
import assert from 'node:assert/strict';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import {
  type Ensemble,
  type EnsembleMember,
  freePort,
  installApacheVersion,
  NEWEST_APACHE,
  NEWEST_KIND,
  prepareEnsemble,
  type ServerKind,
} from '../../harness/index.ts';
import { pollPause } from '../../harness/server.ts';
import { until } from '../../harness/until.ts';
import { isRelease } from '../form.ts';
import type { Suite } from '../report.ts';

const ROUNDS = isRelease ? 20 : 2;
/** Apache's members can take minutes. The comparison needs only to know that they took longer than ours may. */
const PATIENCE_MS = 30_000;
const DOWN_MS = 3_000;
/** Added to the downtime in each round, so that the member returns at another moment of the others' elections. */
const DOWN_STEP_MS = 130;
const POLL_TIMEOUT_MS = 1_000;

const straysOf = (ensemble: Ensemble): EnsembleMember[] => ensemble.members.slice(0, 2);
const quorumOf = (ensemble: Ensemble): EnsembleMember[] => ensemble.members.slice(2);

export const strayVotersSuite: Suite = {
  name: 'stray voters',
  tag: 'release',
  runsAlone: true,
  async run(report) {
    await installApacheVersion(NEWEST_APACHE);
    const both = [await prepare('vivarium'), await prepare(NEWEST_KIND)] as const;
    for (let round = 1; round <= ROUNDS; round++) {
      await Promise.all(both.map(establish));
      const [ours, apache] = await Promise.all([killFollower(both[0], round), killFollower(both[1], round)]);
      await delay(DOWN_MS + round * DOWN_STEP_MS);
      const [oursMs, apacheMs] = await Promise.all([timeReturn(ours), timeReturn(apache)]);
      const times = `ours ${inSeconds(oursMs)}, Apache's ${inSeconds(apacheMs)}`;
      await report.check(`round ${round}: our members elect no later than Apache's (${times})`, async () =>
        assert.ok(oursMs <= Math.min(apacheMs, PATIENCE_MS)),
      );
    }
  },
};

async function prepare(kind: ServerKind): Promise<Ensemble> {
  const ensemble = await prepareEnsemble({
    members: Array.from({ length: 5 }, () => kind),
    label: 'stray-voters',
    // The times of Apache's zoo_sample.cfg.
    tickTimeMs: 2_000,
    config: { initLimit: '10', syncLimit: '5' },
  });
  for (const stray of straysOf(ensemble)) {
    for (const { sid } of ensemble.members.filter((member) => member !== stray)) {
      // The last line with a key counts.
      const line = `server.${sid}=127.0.0.1:${await freePort()}:${await freePort()}\n`;
      appendFileSync(join(stray.server.dir, 'zoo.cfg'), line);
    }
  }
  return ensemble;
}

/** Unless the quorum serves, starts it afresh without the stray voters, and then starts those. */
async function establish(ensemble: Ensemble): Promise<void> {
  const modes = await ensemble.modes();
  if (quorumOf(ensemble).every(({ sid }) => modes.get(sid) !== undefined)) return;
  await ensemble.end();
  for (const { server } of quorumOf(ensemble)) server.launch();
  await Promise.all(quorumOf(ensemble).map((member) => member.untilServing()));
  for (const { server } of straysOf(ensemble)) server.launch();
  for (const { sid, server } of straysOf(ensemble))
    await until(`member ${sid} answers`, () => server.status().catch(() => null));
}

/** Kills one of the two followers, and returns it once the leader has given up. */
async function killFollower(ensemble: Ensemble, round: number): Promise<EnsembleMember> {
  const leader = await ensemble.untilLed();
  const follower = quorumOf(ensemble).filter((member) => member !== leader)[round % 2]!;
  await follower.server.kill();
  await until('the leader gives up', async () => (await leader.mode()) === undefined);
  return follower;
}

/** Starts a member, and returns the time until it serves, which it does only under a leader; infinite if too long. */
async function timeReturn(member: EnsembleMember): Promise<number> {
  const startedMs = performance.now();
  member.server.launch();
  while ((await member.mode(POLL_TIMEOUT_MS)) === undefined) {
    assert.ok(member.server.pid !== undefined, `member ${member.sid} (${member.kind}) has ended`);
    if (performance.now() - startedMs > PATIENCE_MS) return Number.POSITIVE_INFINITY;
    await pollPause(startedMs);
  }
  return performance.now() - startedMs;
}

function inSeconds(ms: number): string {
  return Number.isFinite(ms) ? `${(ms / 1_000).toFixed(1)} s` : `more than ${PATIENCE_MS / 1_000} s`;
}
