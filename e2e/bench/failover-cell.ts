import { setTimeout as delay } from 'node:timers/promises';
import { EnsembleClient } from '../harness/ensemble-client.ts';
import { FAILOVER_CELLS, HAND_OVER_CELL } from './cells.ts';
import { type Figures, TARGETS } from './figures.ts';
import { type Subject, startMembers, startSubject } from './subject.ts';

const PATH = '/failover';
const SESSION_TIMEOUT_MS = 20_000;
const SILENCE_MS = 5_000;
/** Delay before the client reconnects. It is short so that it does not add to the measured failover time. */
const RETRY_AFTER_MS = 2;
/** Pause after the killed member has rejoined and before the next kill, ms. */
const CALM_MS = 500;

/**
 * Kills the leader without warning while a client writes one request at a time, and measures the time to the next
 * acknowledged write. Then restarts the killed member. Like all benchmarks, alternates between Apache and Vivarium.
 */
export async function measureFailover(repetitions: number, members: number, figures: Figures): Promise<void> {
  const subjects = {
    apache: await startSubject('apache', members),
    vivarium: await startSubject('vivarium', members),
  };
  const clients = {
    apache: await clientOf(subjects.apache),
    vivarium: await clientOf(subjects.vivarium),
  };
  for (let repetition = 0; repetition < repetitions; repetition++) {
    for (const target of TARGETS) {
      const gapMs = await failOver(subjects[target], clients[target]);
      console.error(`  ${target} ${gapMs.toFixed(0)} ms`);
      for (const cell of FAILOVER_CELLS) figures.note(cell, target, gapMs);
    }
  }
  for (const target of TARGETS) {
    clients[target].close();
    await subjects[target].stop();
  }
}

/**
 * Asks the leader to hand over leadership while a client writes one request at a time. Measures the client's longest
 * wait for a write.
 */
export async function measureHandOver(repetitions: number, members: number, figures: Figures): Promise<void> {
  // Without skipACL, only an administrator may ask for a hand-over.
  const subject = await startMembers('vivarium', members, { skipACL: 'yes' });
  const client = await clientOf(subject);
  for (let repetition = 0; repetition < repetitions; repetition++) {
    const before = await subject.ensemble?.untilLed();
    let lastMs = performance.now();
    let gapMs = 0;
    await client.call((session) => session.reconfig({ members: 'nextLeader=any' }));
    for (const endMs = lastMs + CALM_MS; lastMs < endMs; lastMs = performance.now()) {
      while (!(await write(client)));
      gapMs = Math.max(gapMs, performance.now() - lastMs);
    }
    if (before === (await subject.ensemble?.untilLed())) throw new Error('the leader did not hand over');
    figures.note(HAND_OVER_CELL, 'vivarium', gapMs);
  }
  client.close();
  await subject.stop();
}

async function clientOf({ ports }: Subject): Promise<EnsembleClient> {
  const client = new EnsembleClient({
    ports,
    sessionTimeoutMs: SESSION_TIMEOUT_MS,
    silenceMs: SILENCE_MS,
    retryAfterMs: RETRY_AFTER_MS,
  });
  const made = await client.call((session) => session.create(PATH, ''));
  if (made?.error !== 0) throw new Error(`${PATH}: error ${made?.error}`);
  return client;
}

async function failOver({ ensemble }: Subject, client: EnsembleClient): Promise<number> {
  if (ensemble === null) throw new Error('one member has nobody to take over');
  const leader = await ensemble.untilLed();
  await write(client);
  const killedMs = performance.now();
  // Wait for the process to exit; until then it could still acknowledge a write.
  await leader.server.kill();
  while (!(await write(client)));
  const gapMs = performance.now() - killedMs;
  leader.server.launch();
  await ensemble.untilServing();
  await delay(CALM_MS);
  return gapMs;
}

/** Returns true when the ensemble acknowledged the write. */
async function write(client: EnsembleClient): Promise<boolean> {
  const reply = await client.call((session) => session.setData(PATH, 'x'));
  return reply?.error === 0;
}
