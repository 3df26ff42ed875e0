// Plays the clients of one run of the dashboard on Vivarium's own bookkeeping of its sessions.

import { hex64 } from '@vivarium/jute';
import { OwnSessions } from '../../apps/server/src/source/connection/own-sessions.ts';
import { storeOwnSessions } from '../../apps/server/src/source/connection/own-sessions-file.ts';
import type { Stage } from '../../packages/sim/test/observer/faults.ts';
import { OWN_HOST } from './session-population.ts';
import type { SessionStage } from './simulated-sessions.ts';

/** The servers have limited the timeout, so it lacks Vivarium's mark. */
const TIMEOUT_MS = 10_000;

export async function openOwnSessions(
  { machine, truth }: Stage,
  { population, ownCount }: SessionStage,
  directory: string,
) {
  const own = new OwnSessions();
  own.wallMs = () => machine.wallMs();
  const stopStoring = await storeOwnSessions(own, directory);
  const clients = population.connect(OWN_HOST, ownCount, TIMEOUT_MS, false).map((session) => {
    const follow = own.follower(TIMEOUT_MS);
    follow({ name: 'connected', sessionId: hex64(session.id), timeoutMs: TIMEOUT_MS } as never);
    return { session, follow, state: 'connected' };
  });
  // A client whose link is cut learns of its expiry only some time after the leader has counted it.
  const stopSteps = machine.every(1_000, () => {
    for (const client of clients.filter(({ session }) => session.fate === 'killClients')) {
      const name = population.hasEndedFor(client.session, 15_000) ? 'expired' : 'disconnected';
      if (name !== client.state) client.follow({ name, cause: '' });
      client.state = name;
    }
  });
  return {
    own,
    async stop(how: 'stop' | 'crash'): Promise<void> {
      stopSteps();
      const canClose = how === 'stop' && population.serves(truth.now.leader);
      for (const { session, follow } of clients.filter(({ session }) => session.fate === null)) {
        session.fate = canClose ? 'closeClients' : 'killClients';
        if (how === 'crash') continue;
        follow({ name: 'closed' });
        const abandoned = { sessionId: hex64(session.id), closeAt: async () => 'failed' };
        if (!canClose) own.close(abandoned as never, [{ host: OWN_HOST, port: 0 }]);
      }
      await own.stop();
      await stopStoring();
    },
  };
}
