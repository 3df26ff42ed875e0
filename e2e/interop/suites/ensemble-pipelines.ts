import { type Ensemble, RawSession } from '../../harness/index.ts';

const sessionsEach = 4;
const rounds = 60;
const patienceMs = 30_000;

/**
 * Pipelines writes and syncs from several sessions on every member. An Apache follower keeps the pending requests of
 * all sessions in one queue. If the leader answers them out of order, the follower stops answering all its clients.
 */
export async function pipelineSyncs(ensemble: Ensemble, root: string): Promise<void> {
  const sessions: { readonly session: RawSession; readonly sid: number; readonly path: string }[] = [];
  for (const { sid, server } of ensemble.members) {
    for (let index = 0; index < sessionsEach; index += 1) {
      const session = await RawSession.open(server.port, 20_000, undefined, patienceMs);
      sessions.push({ session, sid, path: `${root}-${sid}-${index}` });
    }
  }
  await Promise.all(
    sessions.map(async ({ session, sid, path }, offset) => {
      const replies = [session.create(path, '')];
      for (let round = 0; round < rounds; round += 1) {
        const isSync = (round + offset) % 2 === 0;
        replies.push(isSync ? session.sync(path) : session.setData(path, String(round)));
      }
      const answers = await Promise.all(replies);
      const unanswered = answers.filter((answer) => answer?.error !== 0).length;
      if (unanswered > 0) {
        throw new Error(`${unanswered} of ${answers.length} without a good answer on member ${sid}`);
      }
    }),
  );
  for (const { session } of sessions) session.abandon();
}
