import { setTimeout as delay } from 'node:timers/promises';
import { type EmbeddedEnsemble, StartError } from '@vivarium/host';
import { serviceStateOf } from '@vivarium/timeline';
import { terminalAuthor } from '../auth/login/change-authors.ts';
import { RIGHTS } from '../base/principal.ts';
import type { DashboardServer } from './server.ts';

const SERVING_MS = 60_000;
const CHECK_MS = 10;

/** The output of `vivarium up --json`. */
export interface TestAccess {
  readonly connect: string;
  readonly members: readonly { readonly id: number; readonly address: string; readonly role: string }[];
  readonly url: string;
  readonly token: string;
}

/**
 * Waits until all embedded members are serving and the dashboard has a session, so that a test can begin at once.
 * @throws StartError, or an AbortError if `signal` aborts
 */
export async function openTestAccess(
  server: DashboardServer,
  ensemble: EmbeddedEnsemble,
  signal: AbortSignal | undefined,
): Promise<TestAccess> {
  const untilMs = performance.now() + SERVING_MS;
  const isServing = (): boolean =>
    server.ensembles.some(
      ({ deps: { viewModel } }) =>
        serviceStateOf(viewModel.current) === 'serving' && viewModel.view().client.state === 'connected',
    );
  while (!isServing()) {
    if (performance.now() > untilMs)
      throw new StartError(
        `not all members were serving after ${SERVING_MS / 1_000} s. Check the log in the data directory`,
      );
    await delay(CHECK_MS, undefined, { signal });
  }
  const members = ensemble.members.map(({ sid, clientPort, role }) => ({
    id: sid,
    address: `127.0.0.1:${clientPort}`,
    role,
  }));
  return {
    connect: members.map(({ address }) => address).join(),
    members,
    url: `http://127.0.0.1:${server.port}`,
    token: server.shared.secrets.newProcessToken({ who: terminalAuthor().who, rights: RIGHTS }),
  };
}
