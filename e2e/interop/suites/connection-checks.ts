import assert from 'node:assert/strict';
import type { AddEnsembleResult, ProblemKind } from '@vivarium/contract';
import type { DashboardClient } from '../../harness/dashboard-client.ts';

const PATIENCE_MS = 120_000;
const TRIES = 5;

/** Results of a connection check in which a step ran out of time: DNS, `srvr`, the test for TLS, the KDC or the login. */
const LATE: readonly ProblemKind[] = ['noNameServer', 'noAnswer', 'closed', 'kerberosNoKdc', 'other'];

/** Waits until the dashboard names a problem that a busy machine cannot cause, and expects it to be `kind`. */
export async function expectProblem(dashboard: DashboardClient, kind: ProblemKind): Promise<void> {
  const { client } = await dashboard.until(
    `the cause ${kind}`,
    ({ client: { problem } }) => problem !== undefined && !LATE.includes(problem.kind),
    PATIENCE_MS,
  );
  assert.equal(client.problem?.kind, kind, JSON.stringify(client.problem));
}

/** Sends the form that adds an ensemble, and sends it again if its connection check ran out of time. */
export async function addEnsemble(dashboard: DashboardClient, form: object): Promise<AddEnsembleResult> {
  for (let tries = 1; ; tries += 1) {
    const result = await dashboard.post<AddEnsembleResult>('/api/server/ensembles/add', form);
    const steps = result.hosts.flatMap((host) => host.steps);
    const isLate = steps.some(({ problem }) => problem !== undefined && LATE.includes(problem.kind));
    if (result.name !== null || !isLate || tries === TRIES) return result;
  }
}
