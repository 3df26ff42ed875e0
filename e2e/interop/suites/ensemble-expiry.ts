import { setTimeout as delay } from 'node:timers/promises';
import { type Ensemble, RawSession } from '../../harness/index.ts';

const timeoutMs = 12_000;
/** Extra time allowed for an expiry beyond the session timeout, because the machine may be busy. */
const slackMs = 60_000;

/**
 * Drops the connection of one session per member. Their ephemeral nodes must disappear on all members, and never
 * before the session timeout.
 */
export async function expireEphemeral(ensemble: Ensemble, root: string): Promise<void> {
  const sessions: RawSession[] = [];
  let firstHeardMs: number | undefined;
  for (const { sid, server } of ensemble.members) {
    const session = await RawSession.open(server.port, timeoutMs);
    if (session.timeoutMs !== timeoutMs) throw new Error(`negotiated ${session.timeoutMs} ms`);
    // The first session sends nothing after the create below, so its timeout starts at about this time.
    firstHeardMs ??= performance.now();
    const reply = await session.create(`${root}-${sid}`, '', 1);
    if (reply?.error !== 0) throw new Error(`an ephemeral through member ${sid}: ${reply?.error}`);
    sessions.push(session);
  }
  const lostMs = performance.now();
  for (const session of sessions) session.abandon();
  // Opening a session is a write, so each member has applied the creates when it answers.
  const watching = await Promise.all(ensemble.members.map(({ server }) => RawSession.open(server.port)));
  for (const [index, session] of watching.entries()) {
    if ((await session.sync('/'))?.error !== 0) throw new Error(`member ${index + 1} does not sync`);
  }
  for (;;) {
    const left: string[] = [];
    for (const { sid } of ensemble.members) {
      for (const [index, session] of watching.entries()) {
        const found = await session.getData(`${root}-${sid}`);
        if (found !== undefined) left.push(`${root}-${sid} on member ${index + 1}`);
      }
    }
    const elapsedMs = performance.now() - lostMs;
    const silentMs = performance.now() - (firstHeardMs ?? lostMs);
    if (silentMs < timeoutMs - 100 && left.length < watching.length ** 2) {
      throw new Error(`gone after ${silentMs} ms of ${timeoutMs}: there are only ${left.join(', ')}`);
    }
    if (left.length === 0) break;
    if (elapsedMs > timeoutMs + slackMs) throw new Error(`still there: ${left.join(', ')}`);
    await delay(200);
  }
  for (const session of watching) session.abandon();
}
