import { failedWrites } from './failed-writes.ts';
import { failingClient } from './failing-client.ts';
import { heavySession } from './heavy-session.ts';
import { hostConnections } from './host-connections.ts';
import { quota } from './quota.ts';
import { readStorm } from './read-storm.ts';
import { reconnectLoop } from './reconnect-loop.ts';
import { refusedClients } from './refused-clients.ts';
import { serverRefusals } from './server-refusals.ts';
import { sessionChurn } from './session-churn.ts';
import { sessionExpired } from './session-expired.ts';
import { silentSession } from './silent-session.ts';
import { staleOwner } from './stale-owner.ts';
import { timeoutCapped } from './timeout-capped.ts';

/** Most urgent first. */
export const CLIENT_RULES = [
  heavySession,
  refusedClients,
  silentSession,
  hostConnections,
  reconnectLoop,
  quota,
  staleOwner,
  sessionExpired,
  timeoutCapped,
  serverRefusals,
  failedWrites,
  failingClient,
  readStorm,
  sessionChurn,
] as const;
